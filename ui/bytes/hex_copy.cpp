#include "ui/bytes/hex_copy.h"

#include <QCoreApplication>
#include <QStringList>

#include "ui/document/jobs.h"
#include "ui/widgets/payload_text.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

QString copiedBytes(core::Bytes bytes, CopyForm form)
{
    if (form == CopyForm::Text) {
        return payloadText(bytes, PayloadForm::Lines);
    }
    const std::size_t perLine = form == CopyForm::Hex ? 16 : 12;
    QStringList lines;
    for (std::size_t at = 0; at < bytes.size(); at += perLine) {
        QString digits = payloadText(bytes.subspan(at, std::min(perLine, bytes.size() - at)), PayloadForm::Hex);
        lines << (form == CopyForm::Hex
                      ? digits
                      : QStringLiteral("\n    0x%1,").arg(digits.replace(u' ', QStringLiteral(", 0x"))));
    }
    return form == CopyForm::Hex ? lines.join(u'\n')
                                 : QStringLiteral("static const unsigned char data[%1] = {%2\n};\n")
                                       .arg(bytes.size())
                                       .arg(lines.join(u""));
}

void copyBytes(const ViewContext& context, QObject* owner, const ByteSource& source, const ByteSpan& span,
               CopyForm form)
{
    useBytes(context, owner, source, span, form, copyText);
}

void useBytes(const ViewContext& context, QObject* owner, const ByteSource& source, const ByteSpan& span, CopyForm form,
              const std::function<void(const QString&)>& use)
{
    context.jobs.run<QString>(
        owner, QStringLiteral("copy"), QCoreApplication::translate("ui::BytesPanel", "Copying bytes"),
        [source, span, form](const core::RunContext&) -> core::Result<QString> {
            ASSIGN_OR_RETURN(const core::Bytes bytes, source.read({span.from, std::min(span.length, kMostCopied)}));
            return copiedBytes(bytes, form);
        },
        [pages = &context.pages, use](const core::Result<QString>& text) {
            if (text) {
                use(text.value());
            } else {
                emit pages->notified(QCoreApplication::translate("ui::BytesPanel", "Nothing was copied: %1.")
                                         .arg(localized(text.error().message())));
            }
        });
}

} // namespace ui
