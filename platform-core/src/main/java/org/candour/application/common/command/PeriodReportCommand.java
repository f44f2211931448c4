package org.candour.application.common.command;

import java.time.LocalDate;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command on a report on a period. */
public sealed interface PeriodReportCommand extends Command {

  /**
   * Saves a section's text.
   *
   * @param revision the revision that the text is based on; a later one makes the command fail
   */
  @Stored("WriteReportSection")
  @CommandLabel("Write a section of a report")
  record WriteSection(String section, String text, long revision, boolean markdown)
      implements PeriodReportCommand {
    public WriteSection(String section, String text, long revision) {
      this(section, text, revision, false);
    }
  }

  /** Asks a person to write a section, in place of anyone asked before. */
  @Stored("RequestReportSection")
  @CommandLabel("Request a section of a report")
  record RequestSection(String section, PersonId author, LocalDate due)
      implements PeriodReportCommand {}
}
