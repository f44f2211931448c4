-- The tag that a case had when it was last checked for protections, including the conflicts of interest in related cases.
-- Release 1.1.0 sets protections_tag without checking those.
alter table review_case add column conflicts_tag varbinary(64) null invisible;
