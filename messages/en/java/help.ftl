# The headings of manual pages.

manual-heading-name = NAME
manual-heading-synopsis = SYNOPSIS
manual-heading-description = DESCRIPTION
manual-heading-options = OPTIONS
manual-heading-examples = EXAMPLES
manual-heading-see-also = SEE ALSO
manual-heading-command = OPTIONS FOR { $command }
manual-option-with-default = { $description } (default: { $value })
