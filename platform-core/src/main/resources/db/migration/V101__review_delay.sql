-- The open delay of a review. Its reason stays in the journal.
alter table review_progress
  add column delay_kind varchar(40) null invisible,
  add column delay_since date null invisible,
  add column delay_review_by date null invisible;
