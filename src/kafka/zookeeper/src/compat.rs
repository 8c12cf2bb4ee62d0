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

    /// The former name of [`Op::is_newer_than_3_5`](crate::Op::is_newer_than_3_5()).
    #[deprecated(note = "renamed to `Op::is_newer_than_3_5`")]
    pub const fn is_later(self) -> bool {
        self.is_newer_than_3_5()
    }
}

impl crate::Session {
    /// The former name of [`Session::from_connect_string`](crate::Session::from_connect_string()).
    #[deprecated(note = "renamed to `Session::from_connect_string`")]
    pub fn of(connect: crate::ConnectString, timeout_ms: u32) -> crate::Session {
        Self::from_connect_string(connect, timeout_ms)
    }

    /// The former name of [`Session::with_fail_fast`](crate::Session::with_fail_fast()).
    #[deprecated(note = "renamed to `Session::with_fail_fast`")]
    #[must_use]
    pub fn impatient(self) -> crate::Session {
        self.with_fail_fast()
    }
}

impl crate::ZkError {
    /// The former name of [`ZkError::from_code`](crate::ZkError::from_code()).
    #[deprecated(note = "renamed to `ZkError::from_code`")]
    pub const fn of(code: i32) -> Self {
        Self::from_code(code)
    }
}
