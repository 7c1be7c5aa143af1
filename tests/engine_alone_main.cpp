// The linker does the work of this test; see CMakeLists.txt.

int main() {}
