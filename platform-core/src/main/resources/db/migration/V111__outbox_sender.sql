-- Who caused a message to be queued, so that it can be signed by them. Empty if the service queued it by itself.
alter table outbox add column sender varchar(80) character set utf8mb4 collate utf8mb4_bin not null default '' invisible;
