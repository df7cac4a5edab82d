//! Workloads: the application's actions and their timing.

use super::settings::Settings;
use super::tables::{Edit, Product};
use faultline_protocol::prelude::*;

/// The work of one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Plan {
    /// lowers a price
    #[word("change", "改一次价格")]
    Change,
    /// saves a new product and searches immediately
    #[word("save-and-look", "新增商品后马上搜索")]
    SaveAndLook,
    /// lowers a price, then opens the list and detail pages
    #[word("change-and-look", "改价后立即查看列表页和详情页")]
    ChangeAndLook,
    /// lowers a price twice
    #[word("two-changes", "连续改两次价格")]
    TwoChanges,
    /// changes the price, then the stock
    #[word("price-and-stock", "先改价格，再改库存")]
    PriceAndStock,
    /// changes a product, then deletes it
    #[word("delete", "先改价格，再删除商品")]
    Delete,
    /// saves a new product in a transaction that rolls back
    #[word("rollback", "新增商品，但事务回滚")]
    Rollback,
    /// runs an SQL script that lowers a price
    #[word("script", "用 SQL 脚本直接改价格")]
    Script,
    /// changes every price within a second
    #[word("burst", "一秒内修改所有商品的价格")]
    Burst,
    /// renames the category
    #[word("rename", "修改分类名称")]
    Rename,
    /// bulk-loads an empty index while a price changes
    #[word("rebuild", "全量导入空索引，同时改价格")]
    Rebuild,
}

/// An application action.
#[derive(Clone, Copy, Debug, Serialize)]
pub enum Action {
    Edit(Edit),
    /// An edit whose transaction rolls back, because another statement's condition fails.
    EditInVain(Edit),
    /// Bypasses the code that updates the index.
    Script(Edit),
    Search,
    /// Gets a product from the index by ID.
    Fetch(u8),
    /// Reads a product from the database.
    OpenPage(u8),
    /// Sends all rows to the index.
    Load,
}

impl Plan {
    /// The actions in order, with their start times.
    pub fn actions(self, settings: &Settings) -> Vec<(Span, Action)> {
        if settings.is_sandbox {
            return Vec::new();
        }

        let first = Product::initial(1);
        let cheaper = Product { version: 2, price: 80, ..first };
        let new = Edit::Save(Product::initial(settings.products + 1));
        let save = |product| Action::Edit(Edit::Save(product));
        let work = match self {
            Plan::Change | Plan::ChangeAndLook => vec![save(cheaper)],
            Plan::SaveAndLook => vec![Action::Edit(new)],
            Plan::TwoChanges => vec![save(cheaper), save(Product { version: 3, price: 60, ..cheaper })],
            Plan::PriceAndStock => vec![save(cheaper), save(Product { version: 3, stock: 9, ..cheaper })],
            Plan::Delete => vec![save(cheaper), Action::Edit(Edit::Delete(Product { version: 3, ..cheaper }))],
            Plan::Rollback => vec![Action::EditInVain(new)],
            Plan::Script => vec![Action::Script(Edit::Save(cheaper))],
            Plan::Burst => (1..=settings.products).map(|id| save(Product { id, ..cheaper })).collect(),
            Plan::Rename => vec![Action::Edit(Edit::Rename)],
            Plan::Rebuild => vec![Action::Load, save(cheaper)],
        };
        // At 15 ms apart, fifty actions fit before the first refresh.
        let mut actions: Vec<_> = (0..).map(|index| Span::millis(100 + 15 * index)).zip(work).collect();
        let settled = Span::seconds(2) + settings.refresh_interval.times(2);
        actions.push((settled, Action::Search));
        if self == Plan::Delete {
            actions.push((settled + settings.gc_deletes + Span::seconds(15), Action::Search));
        }
        actions
    }

    /// The actions that immediately follow a save, given the product's ID.
    pub fn after_saving(self) -> &'static [fn(u8) -> Action] {
        match self {
            Plan::SaveAndLook => &[|_| Action::Search, Action::Fetch],
            Plan::ChangeAndLook => &[|_| Action::Search, Action::OpenPage],
            _ => &[],
        }
    }
}
