package org.candour.application.reviews.reports;

import org.candour.application.cases.papers.EventOrder;
import org.candour.application.common.sections.ReportText;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;
import org.candour.engine.reports.ReportStatus;

/** How a report is drafted from the record. A submitted report keeps the layout that it had. */
enum ReportLayout {
  /** Each answer under its question, and only the answers that the framework names. */
  QUESTIONS,
  /** Answers grouped by subject, with involvement, key events and parallel proceedings. */
  NARRATIVE;

  /** The number that submissions store. It rises whenever drafting changes. */
  static final int CURRENT = 6;

  private static final int WITH_SOURCES_AFTER_TEXT = 3;
  private static final int FIRST_IN_MARKDOWN = 3;
  private static final int FIRST_TABULATING_DEATHS = 3;
  private static final int FIRST_CONCISE = 4;
  private static final int FIRST_READING_EVERY_TIME = 6;
  private static final int FIRST_CREDITING_ORGANISATIONS = 6;
  private static final int FIRST_PLAIN = 6;

  /** Returns the layout of the version that is fixed, or else that of a new draft. */
  static ReportLayout of(ReportStatus status) {
    return status.fixedVersion().map(ReportLayout::of).orElse(NARRATIVE);
  }

  static ReportLayout of(JournalEntry submission) {
    return submission.event() instanceof ReportEvent.ReportSubmitted submitted
            && submitted.layout().isEmpty()
        ? QUESTIONS
        : NARRATIVE;
  }

  /** Whether drafted text ends with its source and date. */
  static boolean citesSources(ReportStatus status) {
    return number(status) == WITH_SOURCES_AFTER_TEXT;
  }

  /**
   * Whether drafted text starts with its source and leaves out empty answers, and a section's own
   * answers are Markdown that can replace it.
   */
  static boolean isConcise(ReportStatus status) {
    return number(status) >= FIRST_CONCISE;
  }

  /** Whether it quotes and credits every referral in the case. */
  static boolean hasEveryReferral(ReportStatus status) {
    return number(status) >= FIRST_CONCISE;
  }

  /** Whether it credits a referral to the organisation that sent it, rather than its category. */
  static boolean creditsOrganisations(ReportStatus status) {
    return number(status) >= FIRST_CREDITING_ORGANISATIONS;
  }

  /**
   * Whether it is worded for its recipient alone: with labels in place of questions, with no empty
   * sections, and with the reasons and the account always on page 1.
   */
  static boolean isPlain(ReportStatus status) {
    return number(status) >= FIRST_PLAIN;
  }

  /** Whether the table of subjects alone says which of them died. */
  static boolean tabulatesDeaths(ReportStatus status) {
    return number(status) >= FIRST_TABULATING_DEATHS;
  }

  static EventOrder eventOrder(ReportStatus status) {
    return number(status) >= FIRST_READING_EVERY_TIME
        ? EventOrder.BY_TIME
        : EventOrder.BY_LEADING_FIGURES;
  }

  /** Returns the format of drafted text. */
  static ReportText.Format format(ReportStatus status) {
    return ReportText.Format.of(number(status) >= FIRST_IN_MARKDOWN);
  }

  private static int number(ReportStatus status) {
    return status.fixedVersion().map(entry -> ReportStatus.layoutOf(entry.event())).orElse(CURRENT);
  }
}
