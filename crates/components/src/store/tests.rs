use super::*;

/// A key and a version.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Named)]
#[kind("item")]
struct Item(u32, u32);

impl About for Item {
    fn subject(&self) -> Subject {
        Subject(self.0)
    }
}

impl Row for Item {
    type Key = u32;
    type Call = Item;

    fn key(&self) -> Option<u32> {
        Some(self.0)
    }

    fn version(&self) -> u32 {
        self.1
    }

    fn status(_log: &Log<Item>) -> NodeStatus {
        NodeStatus::new("idle", "空闲", StatusKind::Idle)
    }
}

const EXISTING: Item = Item(1, 2);

fn tables() -> Tables<Item> {
    Tables::recovered(&[EXISTING], &Log::default())
}

#[test]
fn a_write_affects_a_row_only_if_its_condition_holds() {
    for (write, expected) in [
        (Write::Insert(Item(1, 1)), Err(Some(EXISTING))),
        (Write::Insert(Item(2, 1)), Ok(())),
        (Write::Put(Item(1, 1)), Ok(())),
        (Write::Update(Item(1, 3), 2), Ok(())),
        (Write::Update(Item(1, 2), 1), Err(Some(EXISTING))),
        (Write::Update(Item(2, 2), 1), Err(None)),
        (Write::PutIfBelow(Item(1, 2), 2), Err(Some(EXISTING))),
        (Write::PutIfBelow(Item(1, 3), 3), Ok(())),
        (Write::PutIfBelow(Item(2, 3), 3), Ok(())),
        (Write::Delete(1), Ok(())),
        (Write::Delete(2), Err(None)),
    ] {
        assert_eq!(tables().transact(std::slice::from_ref(&write)), expected, "{write:?}");
    }
}

#[test]
fn a_transaction_is_atomic_and_sees_its_own_writes() {
    let mut tables = tables();
    assert_eq!(tables.transact(&[Write::Insert(Item(2, 1)), Write::Delete(1), Write::Delete(1)]), Err(None));
    assert!(tables.rows().eq([&EXISTING]));
    assert_eq!(tables.transact(&[Write::Delete(1), Write::Insert(Item(1, 1))]), Ok(()));
    assert!(tables.rows().eq([&Item(1, 1)]));
}
