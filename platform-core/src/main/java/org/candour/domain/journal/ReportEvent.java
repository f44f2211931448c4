package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Markup;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An edit to a review's report, or a step in its sign-off. */
public sealed interface ReportEvent extends JournalEvent {

  String review();

  /**
   * A section was saved. Without a text, the section is drafted from the record again. If it still
   * declares a format, its answers replace what the draft would copy from referrals and returns.
   */
  @Stored("report-section-saved")
  record ReportSectionSaved(String review, String section, Map<String, Value> answers)
      implements ReportEvent {

    /** The answer key for the text. */
    public static final String TEXT = "report-text";

    /**
     * Followed by a question's id, the key for its answer. An entry holds only those that changed.
     */
    public static final String ANSWER = "report-answer-";

    /**
     * Followed by a number from 1, the key for a recommendation. An entry with any replaces the
     * whole list, and a nil first one empties it.
     */
    public static final String RECOMMENDATION = "report-recommendation-";

    /**
     * Followed by a recommendation's number, the key for the number that its box had in the list
     * before this one. It is left out if that is not known.
     */
    public static final String EARLIER_BOX = "earlier-box-of-recommendation-";

    /** Stands for the earlier number of a box that has just been added. */
    public static final int NEW_BOX = 0;

    public static final int MOST_RECOMMENDATIONS = 20;

    /** Returns the number that a recommendation's box had before, if the entry records it. */
    public Optional<Integer> earlierBoxOf(int number) {
      return Optional.ofNullable(answers.get(EARLIER_BOX + number))
          .map(Value::open)
          .filter(Value.Whole.class::isInstance)
          .map(box -> Math.toIntExact(((Value.Whole) box).amount()));
    }

    /** Whether the section's answers take the place of what its draft would copy. */
    public boolean replacesCopies() {
      return !answers.containsKey(TEXT) && Markup.isDeclaredIn(answers);
    }

    /** Returns the list that this entry saves; empty if it leaves the list as it was. */
    public Optional<List<Value>> savedRecommendations() {
      List<Value> listed =
          Stream.iterate(1, number -> number + 1)
              .map(number -> answers.get(RECOMMENDATION + number))
              .takeWhile(Objects::nonNull)
              .map(Value::open)
              .toList();
      return listed.isEmpty()
          ? Optional.empty()
          : Optional.of(listed.stream().filter(item -> !(item instanceof Value.Nil)).toList());
    }

    /** Returns the id of the question whose answer is stored under a key, if it is such a key. */
    public static Optional<String> questionOf(String key) {
      return key.startsWith(ANSWER)
          ? Optional.of(key.substring(ANSWER.length()))
          : Optional.empty();
    }

    public ReportSectionSaved {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The report, as the earlier entries define it, was sent to the chair for sign-off.
   *
   * @param layout how it was drafted, so that an upgrade never changes what was signed; empty for
   *     the first layout
   * @param meanings the latest version of the policy, whose meanings make its sentences; empty
   *     before layout 5
   */
  @Stored("report-submitted")
  record ReportSubmitted(
      String review, PersonId chair, Optional<Integer> layout, Optional<Integer> meanings)
      implements ReportEvent {
    /** Creates a submission in a layout that makes no sentences from meanings. */
    public ReportSubmitted(String review, PersonId chair, Optional<Integer> layout) {
      this(review, chair, layout, Optional.empty());
    }

    /** Creates a submission in the first layout. */
    public ReportSubmitted(String review, PersonId chair) {
      this(review, chair, Optional.empty());
    }
  }

  /** The report was submitted, with a reason, to a signer in place of the usual one. */
  @Stored("report-redirected")
  record ReportRedirected(
      String review,
      PersonId signer,
      int layout,
      Map<String, Value> answers,
      Optional<Integer> meanings)
      implements ReportEvent {

    /** The answer key for the reason. */
    public static final String REASON = "reason";

    public ReportRedirected(
        String review, PersonId signer, int layout, Map<String, Value> answers) {
      this(review, signer, layout, answers, Optional.empty());
    }

    public ReportRedirected {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The chair signed the report off.
   *
   * @param submission the sequence number of the entry that submitted the signed version
   */
  @Stored("report-signed-off")
  record ReportSignedOff(String review, long submission) implements ReportEvent {}

  /** A person was asked to write a section of a report on a period. */
  @Stored("report-section-requested")
  record ReportSectionRequested(String review, String section, PersonId author, LocalDate due)
      implements ReportEvent {}

  /**
   * The tables of a report on a period were fixed, as they may be published, or an audit's report
   * was printed from its record.
   *
   * @param layout the version of an audit report's wording; empty up to release 1.3.0
   */
  @Stored("report-figures-frozen")
  record ReportFiguresFrozen(String review, Map<String, Value> answers, Optional<Integer> layout)
      implements ReportEvent {

    /** The answer key for the tables. */
    public static final String TABLES = "report-tables";

    /** The key of the title in a row of {@link #TABLES}. */
    public static final String TITLE = "title";

    /** Followed by a number, the answer key for a text that the tables quote. */
    public static final String QUOTATION = "report-quotation-";

    public ReportFiguresFrozen {
      answers = Map.copyOf(answers);
    }

    /** Creates the event of a report whose words are all in its answers. */
    public ReportFiguresFrozen(String review, Map<String, Value> answers) {
      this(review, answers, Optional.empty());
    }
  }

  /** The chair asked for changes to a submitted version. */
  @Stored("report-returned")
  record ReportReturned(String review, long submission, Map<String, Value> answers)
      implements ReportEvent {

    /** The answer key for the changes that the chair asks for. */
    public static final String REASON = "reason";

    public ReportReturned {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The text of these sections was confirmed to be still true.
   *
   * @param recordVersion the sequence number up to which the person had seen the case's record
   */
  @Stored("report-text-checked")
  record ReportTextChecked(String review, List<String> sections, long recordVersion)
      implements ReportEvent {

    public ReportTextChecked {
      sections = List.copyOf(sections);
    }
  }
}
