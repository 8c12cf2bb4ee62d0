# The console's mount point. The console's own text is in ../console.

console-view = Console
console-loading = Loading the console
console-load-failed = The console could not be loaded. Check your connection and reload the page.
