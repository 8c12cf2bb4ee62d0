//! Faults that only a process can carry out, such as an error for a request. Their type is opaque to the world.
//!
//! They belong to the world, so that all servers share a fault's count of affected requests, and a fault outlasts a restart.

use std::{any::Any, fmt};

trait Faults: Any {
    fn boxed_clone(&self) -> Box<dyn Faults>;
}

impl<T: Any + Clone> Faults for T {
    fn boxed_clone(&self) -> Box<dyn Faults> {
        Box::new(self.clone())
    }
}

/// Holds the faults, once there are any.
#[derive(Default)]
pub(crate) struct Injector(Option<Box<dyn Faults>>);

impl Injector {
    pub(crate) fn get<T: Any>(&self) -> Option<&T> {
        (self.0.as_deref()? as &dyn Any).downcast_ref()
    }

    pub(crate) fn get_mut<T: Any>(&mut self) -> Option<&mut T> {
        (self.0.as_deref_mut()? as &mut dyn Any).downcast_mut()
    }

    pub(crate) fn get_or_default<T: Any + Clone + Default>(&mut self) -> &mut T {
        self.0.get_or_insert_with(|| Box::new(T::default()));
        self.get_mut().expect("a world has one type of process faults")
    }
}

impl Clone for Injector {
    fn clone(&self) -> Self {
        Injector(self.0.as_deref().map(Faults::boxed_clone))
    }
}

impl fmt::Debug for Injector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Injector")
    }
}
