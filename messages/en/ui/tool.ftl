### Headings of a tool's reference page.

tool-synopsis = Synopsis
tool-examples = Examples
tool-options = Options
tool-see = See also
tool-required = required
tool-command-options = Options for { $command }
tool-default = Default: { $value }
