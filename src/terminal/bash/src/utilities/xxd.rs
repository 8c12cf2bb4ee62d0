//! `xxd`: creates and reverses hex dumps.

use super::{
    args,
    filter::{Failure, Filter, Parsed},
    io::Io,
};

/// The maximum bytes per row in formats with an ASCII column.
const MAX_COLUMNS: usize = 256;

/// The options and state of `xxd`.
#[derive(Clone, Debug)]
pub(super) struct Xxd {
    skip: usize,
    remaining: usize,
    plain: bool,
    bits: bool,
    /// `-i`: prints a C array.
    c_array: bool,
    uppercase: bool,
    reverse: bool,
    columns: usize,
    group: usize,
    file: Option<String>,
    at: usize,
    data: Vec<u8>,
}

/// Parses the arguments of `xxd`.
pub(super) fn xxd(args: &[String]) -> Parsed<Xxd> {
    let normalize = |arg: &String| match arg.as_str() {
        "-ps" | "-postscript" | "-plain" => "-p".to_owned(),
        "-include" => "-i".to_owned(),
        "-len" => "-l".to_owned(),
        "-cols" => "-c".to_owned(),
        _ => arg.clone(),
    };
    let args = args::parse("xxd", &args.iter().map(normalize).collect::<Vec<_>>()).map_err(|m| Failure::new(1, m))?;
    let number = |letter, default| match args.value(letter) {
        None => Ok(default),
        Some(text) => match text.strip_prefix("0x") {
            Some(digits) => usize::from_str_radix(digits, 16),
            None => text.parse(),
        }
        .map_err(|_| Failure::new(1, format!("invalid number '{text}'"))),
    };
    let (plain, bits, c_array) = (args.has('p'), args.has('b'), args.has('i'));
    let columns = match () {
        () if plain => 30,
        () if bits => 6,
        () if c_array => 12,
        () => 16,
    };
    let (skip, columns) = (number('s', 0)?, number('c', columns)?);
    if columns > MAX_COLUMNS && !plain && !c_array {
        return Err(Failure::new(1, format!("invalid number of columns (max. {MAX_COLUMNS}).")));
    }
    let xxd = Xxd {
        skip,
        remaining: number('l', usize::MAX)?,
        plain,
        bits,
        c_array,
        uppercase: args.has('u'),
        reverse: args.has('r'),
        columns: if columns == 0 { usize::MAX } else { columns },
        group: number('g', if bits { 1 } else { 2 })?,
        file: None,
        at: skip,
        data: Vec::new(),
    };
    Ok((xxd, args.operands))
}

impl Xxd {
    fn byte(&self, byte: u8) -> String {
        match (self.bits, self.uppercase) {
            (true, _) => format!("{byte:08b}"),
            (false, true) => format!("{byte:02X}"),
            (false, false) => format!("{byte:02x}"),
        }
    }

    fn print(&mut self, io: &mut Io<'_, '_>, row: &[u8]) {
        let bytes: Vec<String> = row.iter().map(|byte| self.byte(*byte)).collect();
        if self.plain {
            return io.line(bytes.concat());
        }
        let group = if self.group == 0 { self.columns } else { self.group };
        let cells: Vec<String> = bytes.chunks(group).map(<[String]>::concat).collect();
        let columns = self.columns.min(MAX_COLUMNS);
        let full = columns * if self.bits { 8 } else { 2 } + columns.div_ceil(group) - 1;
        let text: String =
            row.iter().map(|byte| if (b' '..=b'~').contains(byte) { char::from(*byte) } else { '.' }).collect();
        io.line(format!("{:08x}: {:<full$}  {text}", self.at, cells.join(" ")));
        self.at += row.len();
    }

    /// Parses a hex dump, for `-r`.
    fn parse_dump(&self) -> Vec<u8> {
        let text = String::from_utf8_lossy(&self.data).into_owned();
        let digits = |line: &str| line.chars().filter_map(|c| c.to_digit(16)).map(|d| d as u8).collect::<Vec<u8>>();
        let mut result = Vec::new();
        for line in text.lines() {
            // The ASCII column starts after two spaces.
            let numbers = match self.plain {
                true => line,
                false => line.split_once(": ").map_or("", |(_, rest)| rest.split("  ").next().unwrap_or_default()),
            };
            result.extend(digits(numbers).as_chunks::<2>().0.iter().map(|pair| pair[0] << 4 | pair[1]));
        }
        result
    }

    fn print_c_array(&self, io: &mut Io<'_, '_>) {
        let name: Option<String> = self
            .file
            .as_ref()
            .map(|file| file.chars().map(|c| if c.is_ascii_alphanumeric() { c } else { '_' }).collect());
        if let Some(name) = &name {
            io.line(format!("unsigned char {name}[] = {{"));
        }
        let rows = self.data.chunks(self.columns).map(|row| {
            let bytes: Vec<String> = row.iter().map(|byte| format!("0x{}", self.byte(*byte))).collect();
            format!("  {}", bytes.join(", "))
        });
        io.line(rows.collect::<Vec<_>>().join(",\n"));
        if let Some(name) = &name {
            io.line(format!("}};\nunsigned int {name}_len = {};", self.data.len()));
        }
    }
}

impl Filter for Xxd {
    const RAW: bool = true;

    fn file(&mut self, _: &mut Io<'_, '_>, name: &str) {
        self.file = Some(name.to_owned());
    }

    fn take(&mut self, io: &mut Io<'_, '_>, data: &[u8]) -> Option<u8> {
        let skipped = data.len().min(self.skip);
        self.skip -= skipped;
        let chunk = &data[skipped..];
        let chunk = &chunk[..chunk.len().min(self.remaining)];
        self.remaining -= chunk.len();
        self.data.extend_from_slice(chunk);
        if !self.reverse && !self.c_array && self.data.len() >= self.columns {
            let rest = self.data.split_off(self.data.len() / self.columns * self.columns);
            for row in std::mem::replace(&mut self.data, rest).chunks(self.columns) {
                self.print(io, row);
            }
        }
        (self.remaining == 0).then(|| self.end(io))
    }

    fn end(&mut self, io: &mut Io<'_, '_>) -> u8 {
        if self.reverse {
            io.write(&self.parse_dump());
        } else if self.c_array {
            self.print_c_array(io);
        } else if !self.data.is_empty() {
            let row = std::mem::take(&mut self.data);
            self.print(io, &row);
        }
        0
    }
}
