-- The tag that a case had when it was last checked for protections that an earlier release did not record.
alter table review_case add column protections_tag varbinary(64) null invisible;

-- Finds the matters of one type without visiting every case.
alter table review_case add key review_case_kind (partnership, kind);
