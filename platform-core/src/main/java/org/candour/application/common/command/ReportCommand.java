package org.candour.application.common.command;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command on the report of one review. */
public sealed interface ReportCommand extends Command {

  String review();

  /**
   * Saves a section's text.
   *
   * @param text empty to discard the edits and draft the section from the record again
   * @param revision the revision that the text is based on; a later one makes the command fail
   * @param answers to the section's questions, by id; those left out are kept, and a blank clears
   *     one
   * @param markdown the format of the text. With answers and no text, it makes the answers replace
   *     what the section would copy from the record
   * @param recommendations the whole list; empty to leave it as it is
   * @param earlierBoxes by each recommendation's number, the number that its box had in the saved
   *     list, or 0 for a new box. One that is left out is recognised by its words
   */
  @Stored("SaveReportSection")
  @CommandLabel("Save a section of a report")
  record SaveReportSection(
      String review,
      String section,
      Optional<String> text,
      long revision,
      Map<String, String> answers,
      boolean markdown,
      Optional<List<String>> recommendations,
      Map<Integer, Integer> earlierBoxes)
      implements ReportCommand {
    public SaveReportSection {
      answers = answers == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(answers));
      earlierBoxes =
          earlierBoxes == null
              ? Map.of()
              : Collections.unmodifiableMap(new TreeMap<>(earlierBoxes));
    }

    public SaveReportSection(
        String review,
        String section,
        Optional<String> text,
        long revision,
        Map<String, String> answers,
        boolean markdown,
        Optional<List<String>> recommendations) {
      this(review, section, text, revision, answers, markdown, recommendations, Map.of());
    }

    public SaveReportSection(
        String review,
        String section,
        Optional<String> text,
        long revision,
        Map<String, String> answers,
        boolean markdown) {
      this(review, section, text, revision, answers, markdown, Optional.empty());
    }
  }

  /**
   * Sends the report for sign-off.
   *
   * @param chair may be empty if only one person can sign it off
   */
  @Stored("SubmitReport")
  @CommandLabel("Send a report for sign-off")
  record SubmitReport(String review, Optional<PersonId> chair) implements ReportCommand {}

  /** Sends the report for sign-off to someone in place of the usual signer. */
  @Stored("RedirectReport")
  @CommandLabel("Send a report to another signer")
  record RedirectReport(String review, PersonId signer, String reason) implements ReportCommand {}

  /** Signs off the version that the entry with this sequence number submitted. */
  @Stored("SignOffReport")
  @CommandLabel("Sign off a report")
  record SignOffReport(String review, long submission) implements ReportCommand {}

  /** Asks for changes to a submitted version. */
  @Stored("ReturnReport")
  @CommandLabel("Ask for changes to a report")
  record ReturnReport(String review, long submission, String reason) implements ReportCommand {}

  /**
   * Confirms that the text of these sections is still true.
   *
   * @param recordVersion that of the report that was read; a later change of facts makes the
   *     command fail
   */
  @Stored("CheckReportText")
  @CommandLabel("Check the text of a report")
  record CheckReportText(String review, List<String> sections, long recordVersion)
      implements ReportCommand {

    public CheckReportText {
      sections = List.copyOf(sections);
    }
  }
}
