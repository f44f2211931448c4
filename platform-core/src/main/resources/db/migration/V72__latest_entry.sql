-- Background jobs find the partnerships that have changed by their latest entries, whichever release wrote them.
alter table journal_entry add key journal_entry_recorded (partnership, recorded);
