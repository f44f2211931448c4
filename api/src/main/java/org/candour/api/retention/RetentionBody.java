package org.candour.api.retention;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.ReasonBody;
import org.candour.api.problem.RuleBody;
import org.candour.casework.retention.RecordOf;
import org.candour.casework.retention.RetentionView;

/**
 * The retention status of one record.
 *
 * @param against why it cannot be erased today
 */
public record RetentionBody(
    KeptBody kept,
    Optional<String> holdBy,
    Optional<String> holdReason,
    int answers,
    int files,
    Optional<StoredDataResponse.ImpactResponse> impact,
    List<ReasonBody> against)
    implements JsonBody {

  /** A retained record: a case, a meeting or a person. */
  public record KeptBody(
      String title,
      Optional<String> reference,
      Optional<String> body,
      Optional<String> meeting,
      Optional<String> person,
      Optional<LocalDate> until,
      String counted,
      Optional<RuleBody> rule,
      Optional<LocalDate> held,
      Optional<LocalDate> erased) {

    static KeptBody of(RetentionView.Row row) {
      Optional<RecordOf.Meeting> meeting =
          row.of() instanceof RecordOf.Meeting it ? Optional.of(it) : Optional.empty();
      return new KeptBody(
          row.title(),
          row.of() instanceof RecordOf.Case it ? Optional.of(it.reference()) : Optional.empty(),
          meeting.map(RecordOf.Meeting::body),
          meeting.map(RecordOf.Meeting::meeting),
          row.of() instanceof RecordOf.Person it ? Optional.of(it.subject()) : Optional.empty(),
          row.until(),
          row.counted(),
          row.rule().map(RuleBody::of),
          row.held(),
          row.erased());
    }
  }

  /** The records past their retention period and those on hold. */
  public record ListBody(boolean set, List<KeptBody> past, boolean more, List<KeptBody> held)
      implements JsonBody {

    static ListBody of(RetentionView.Listed all) {
      return new ListBody(
          all.set(),
          all.past().stream().map(KeptBody::of).toList(),
          all.more(),
          all.held().stream().map(KeptBody::of).toList());
    }
  }

  static RetentionBody of(RetentionView view) {
    return new RetentionBody(
        KeptBody.of(view.row()),
        view.hold().map(RetentionView.Hold::by),
        view.hold().map(RetentionView.Hold::reason),
        view.answers(),
        view.files(),
        view.impact().map(StoredDataResponse.ImpactResponse::of),
        ReasonBody.all(view.against()));
  }
}
