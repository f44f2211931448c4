package org.candour.application.common.command;

import org.candour.domain.storage.Stored;

/** Confirms that the work lost in a restore has been entered again. */
@Stored("CompleteRestoreTask")
@CommandLabel("Complete the task after a restore")
public record CompleteRestoreTask(String restore) implements Command {}
