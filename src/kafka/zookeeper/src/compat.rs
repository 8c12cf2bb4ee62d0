//! Deprecated aliases for public items that were renamed.

impl crate::CreateMode {
    /// The former name of [`CreateMode::from_flag`](crate::CreateMode::from_flag()).
    #[deprecated(note = "renamed to `CreateMode::from_flag`")]
    pub const fn of(flag: i32) -> Option<crate::CreateMode> {
        Self::from_flag(flag)
    }
}

impl crate::Op {
    /// The former name of [`Op::from_code`](crate::Op::from_code()).
    #[deprecated(note = "renamed to `Op::from_code`")]
    pub const fn of(code: i32) -> Option<Self> {
        Self::from_code(code)
    }
}

impl crate::Session {
    /// The former name of [`Session::from_connect_string`](crate::Session::from_connect_string()).
    #[deprecated(note = "renamed to `Session::from_connect_string`")]
    pub fn of(connect: crate::ConnectString, timeout_ms: u32) -> crate::Session {
        Self::from_connect_string(connect, timeout_ms)
    }
}

impl crate::ZkError {
    /// The former name of [`ZkError::from_code`](crate::ZkError::from_code()).
    #[deprecated(note = "renamed to `ZkError::from_code`")]
    pub const fn of(code: i32) -> Self {
        Self::from_code(code)
    }
}
