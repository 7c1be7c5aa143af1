#pragma once

#include "core/server_log/lines/json_line.h"
#include "core/server_log/lines/log_lines.h"
#include "core/server_log/lines/safe_quote.h"
