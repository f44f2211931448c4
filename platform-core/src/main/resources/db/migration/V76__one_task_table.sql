-- open_task now holds every task of a case. report_task and comment_task are no longer read or written.
-- The column kind keeps the four values that an earlier release can read; purpose is empty in a row that one wrote.
alter table open_task
  add column purpose varchar(20) not null default '',
  add column owner_name varchar(200) character set utf8mb4 collate utf8mb4_bin not null default '',
  add column rule varchar(80) not null default '',
  add column available_from datetime(6) null,
  add column queued boolean not null default false,
  add column followers smallint not null default 0;

-- The case's tag when its tasks were projected. An earlier release leaves it behind, so they are projected again.
alter table review_case add column tasks_tag varbinary(64) null;
