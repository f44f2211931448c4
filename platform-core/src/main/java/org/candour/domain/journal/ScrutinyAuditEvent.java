package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/**
 * An event in a scrutineer's audit or diary. Work on one case is stored in that case's journal, so
 * that it is erased with the case. The sample and the report are stored in the audit's matter.
 */
public sealed interface ScrutinyAuditEvent extends JournalEvent {

  /** The answer key for the option that the scrutineer would have chosen. */
  String OWN_OPTION = "own-decision";

  /** The answer key for the reasons for that option. */
  String OWN_REASONS = "own-reasons";

  /** The answer key for the report's findings. */
  String FINDINGS = "scrutiny-findings";

  /** The answer key for the report's conclusions. */
  String CONCLUSIONS = "scrutiny-conclusions";

  /** The start of the answer key for a recommendation in a draft, which ends with its number. */
  String RECOMMENDATION = "scrutiny-recommendation-";

  /** The answer key for the report's totals: rows with a {@link #LABEL} and a {@link #RESULT}. */
  String TOTALS = "scrutiny-totals";

  String LABEL = "label";
  String RESULT = "result";

  /**
   * The answer key for the cases that a report challenges: rows with a {@link #POSITION} and, as
   * their {@link #RESULT}, who must answer.
   */
  String CHALLENGED = "scrutiny-challenged";

  /** A case's position in the sample, which holds its reference. */
  String POSITION = "position";

  /** The answer key for what a diary entry is about. */
  String SUBJECT = "diary-subject";

  /** The answer key for the notes of a diary entry. */
  String NOTES = "diary-notes";

  /** What a diary entry records. */
  enum DiaryKind {
    OBSERVATION("Meeting observation"),
    ONE_TO_ONE("One-to-one"),
    OTHER("Other");

    private final String label;

    DiaryKind(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  /**
   * The cases of an audit were drawn. Both lists are empty if no review was decided.
   *
   * @param drawn the references of the cases, in draw order
   * @param reviews the review to audit in each of those cases
   */
  @Stored("scrutiny-sample-taken")
  record ScrutinySampleTaken(
      LocalDate from,
      LocalDate to,
      Optional<String> concept,
      String seed,
      int population,
      String populationHash,
      boolean blind,
      List<String> drawn,
      List<String> reviews)
      implements ScrutinyAuditEvent {

    public ScrutinySampleTaken {
      drawn = List.copyOf(drawn);
      reviews = List.copyOf(reviews);
    }
  }

  /**
   * The sample in the entry before was drawn from a figure, for a joint audit. It says nothing of
   * the other partnerships.
   *
   * @param joint the random id that the parts share
   * @param parts the number of partnerships that were chosen
   */
  @Stored("joint-audit-joined")
  record JointAuditJoined(String joint, AuditFigure figure, int parts)
      implements ScrutinyAuditEvent {}

  /** The entry's author gave up access to this case until they record their own decision. */
  @Stored("blind-audit-began")
  record BlindAuditBegan(String audit) implements ScrutinyAuditEvent {}

  /** The author regained access. Without an option, they chose to see the outcome undecided. */
  @Stored("own-decision-recorded")
  record OwnDecisionRecorded(String audit, Map<String, Value> answers)
      implements ScrutinyAuditEvent {

    public OwnDecisionRecorded {
      answers = Map.copyOf(answers);
    }
  }

  /** A worksheet was saved, complete or not. */
  @Stored("worksheet-saved")
  record WorksheetSaved(String audit, Map<String, Value> answers) implements ScrutinyAuditEvent {

    public WorksheetSaved {
      answers = Map.copyOf(answers);
    }
  }

  /** The final worksheet was filed in the case, when the audit's report was submitted. */
  @Stored("worksheet-filed")
  record WorksheetFiled(String audit, Map<String, Value> answers) implements ScrutinyAuditEvent {

    public WorksheetFiled {
      answers = Map.copyOf(answers);
    }
  }

  /** The draft report was saved. */
  @Stored("scrutiny-report-drafted")
  record ScrutinyReportDrafted(Map<String, Value> answers) implements ScrutinyAuditEvent {

    public ScrutinyReportDrafted {
      answers = Map.copyOf(answers);
    }
  }

  /** The report was submitted. Its recommendations follow as entries of their own. */
  @Stored("scrutiny-report-submitted")
  record ScrutinyReportSubmitted(LocalDate from, LocalDate to, Map<String, Value> answers)
      implements ScrutinyAuditEvent {

    public ScrutinyReportSubmitted {
      answers = Map.copyOf(answers);
    }
  }

  /** A diary entry was added. One dated after the day it was recorded is a plan. */
  @Stored("diary-entry-added")
  record DiaryEntryAdded(
      DiaryKind activity,
      LocalDate on,
      Optional<String> body,
      Optional<String> meeting,
      Map<String, Value> answers)
      implements ScrutinyAuditEvent {

    public DiaryEntryAdded {
      answers = Map.copyOf(answers);
    }
  }

  /** The diary entry with this sequence number was removed or replaced. */
  @Stored("diary-entry-removed")
  record DiaryEntryRemoved(@Stored("place") long sequence) implements ScrutinyAuditEvent {}
}
