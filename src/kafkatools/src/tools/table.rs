//! Tables as Kafka's newer tools print them (`ToolsUtils.prettyPrintTable`). Serves those tools; invariant: each cell is as wide as the
//! widest of its column, and a tab follows every one, the last too.

use ottla_command::pad;

/// The lines of a table; the first row is its header.
pub fn table(rows: &[Vec<String>]) -> Vec<String> {
    let columns = rows.first().map_or(0, Vec::len);
    let width = |at: usize| rows.iter().filter_map(|row| row.get(at)).map(|cell| cell.chars().count()).max();
    let widths: Vec<usize> = (0..columns).map(|at| width(at).unwrap_or(0)).collect();
    let line =
        |row: &Vec<String>| row.iter().zip(&widths).map(|(cell, width)| pad::left(cell, *width) + "\t").collect();
    rows.iter().map(line).collect()
}
