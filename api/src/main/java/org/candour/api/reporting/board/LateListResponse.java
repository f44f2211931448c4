package org.candour.api.reporting.board;

import static org.candour.api.common.json.JsonResponse.nonEmpty;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.json.WireCodes;
import org.candour.application.reporting.board.ExplainedLateList;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;

/** Everything that is late or waiting today. */
public record LateListResponse(
    LocalDate asAt, String headline, Optional<LocalDate> droppedSince, List<ItemResponse> items)
    implements JsonResponse {

  /** One piece of work. */
  public record ItemResponse(
      String kind,
      String id,
      Optional<String> reference,
      Optional<String> source,
      Optional<String> title,
      Optional<String> owner,
      Optional<LocalDate> firstDue,
      Optional<LocalDate> due,
      String status,
      String statusText,
      Optional<String> reason,
      Optional<String> note) {
    static ItemResponse of(LateItem item, Optional<String> note) {
      return new ItemResponse(
          WireCodes.of(item.kind()),
          item.id(),
          nonEmpty(item.reference()),
          nonEmpty(item.source()),
          nonEmpty(titleOf(item)),
          nonEmpty(item.lead().owner()),
          item.dates().map(DueDates::first),
          item.dates().map(DueDates::current),
          WireCodes.of(item.standing()),
          item.statusText(),
          nonEmpty(item.reason()),
          note);
    }
  }

  static LateListResponse of(ExplainedLateList late) {
    LateList list = late.list();
    return new LateListResponse(
        list.day(),
        list.counts().headline(),
        list.droppedSince(),
        list.items().stream()
            .map(item -> ItemResponse.of(item, Optional.ofNullable(late.notes().get(item))))
            .toList());
  }

  /** A review is named with the task whose owner and dates are given. */
  private static String titleOf(LateItem item) {
    return switch (item.kind()) {
      case ACTION, RECURRING_TASK -> item.title();
      case REVIEW, REFERRAL, BUSINESS ->
          item.title()
              + (item.lead().ofReview() ? "" : ": " + Sentence.uncapitalise(item.lead().name()));
    };
  }
}
