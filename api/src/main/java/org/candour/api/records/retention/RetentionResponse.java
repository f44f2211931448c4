package org.candour.api.records.retention;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.problem.ReasonResponse;
import org.candour.api.common.problem.RuleResponse;
import org.candour.application.records.erasure.ErasureImpact;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.application.records.retention.RetentionView;

/**
 * The retention status of one record.
 *
 * @param against why it cannot be erased today
 */
public record RetentionResponse(
    RetainedRecordResponse kept,
    Optional<String> holdBy,
    Optional<String> holdReason,
    int answers,
    int files,
    Optional<ErasureImpact> impact,
    List<ReasonResponse> against)
    implements JsonResponse {

  /** A retained record: a case, a referral, a meeting or a person. */
  public record RetainedRecordResponse(
      String title,
      Optional<String> reference,
      Optional<String> body,
      Optional<String> meeting,
      Optional<String> person,
      Optional<String> referral,
      Optional<LocalDate> until,
      String counted,
      Optional<RuleResponse> rule,
      Optional<LocalDate> held,
      Optional<LocalDate> erased) {

    static RetainedRecordResponse of(RetentionView.Row row) {
      Optional<RetainedRecordId.Meeting> meeting =
          row.of() instanceof RetainedRecordId.Meeting otherMeeting
              ? Optional.of(otherMeeting)
              : Optional.empty();
      return new RetainedRecordResponse(
          row.title(),
          row.of() instanceof RetainedRecordId.Case otherCase
              ? Optional.of(otherCase.reference())
              : Optional.empty(),
          meeting.map(RetainedRecordId.Meeting::body),
          meeting.map(RetainedRecordId.Meeting::meeting),
          row.of() instanceof RetainedRecordId.Person person
              ? Optional.of(person.subject())
              : Optional.empty(),
          row.of() instanceof RetainedRecordId.Referral referral
              ? Optional.of(referral.subject())
              : Optional.empty(),
          row.until(),
          row.counted(),
          row.rule().map(RuleResponse::of),
          row.held(),
          row.erased());
    }
  }

  /** The records past their retention period and those on hold. */
  public record ListResponse(
      boolean set,
      List<RetainedRecordResponse> past,
      boolean more,
      List<RetainedRecordResponse> held,
      long pastReviews)
      implements JsonResponse {

    static ListResponse of(RetentionView.Listed all, long pastReviews) {
      return new ListResponse(
          all.set(),
          all.past().stream().map(RetainedRecordResponse::of).toList(),
          all.more(),
          all.held().stream().map(RetainedRecordResponse::of).toList(),
          pastReviews);
    }
  }

  static RetentionResponse of(RetentionView view) {
    return new RetentionResponse(
        RetainedRecordResponse.of(view.row()),
        view.hold().map(RetentionView.Hold::by),
        view.hold().map(RetentionView.Hold::reason),
        view.answers(),
        view.files(),
        view.impact(),
        ReasonResponse.all(view.against()));
  }
}
