package org.candour.api.reporting.board;

import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.domain.time.DueDates;

/** Everything that is late, delayed, postponed or dropped today. */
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
      Optional<String> reason) {
    static ItemResponse of(LateItem item) {
      return new ItemResponse(
          code(item.kind()),
          item.id(),
          given(item.reference()),
          given(item.source()),
          given(item.title()),
          given(item.owner()),
          item.dates().map(DueDates::first),
          item.dates().map(DueDates::current),
          code(item.standing()),
          item.statusText(),
          given(item.reason()));
    }
  }

  static LateListResponse of(LateList list) {
    return new LateListResponse(
        list.day(),
        list.counts().headline(),
        list.droppedSince(),
        list.items().stream().map(ItemResponse::of).toList());
  }

  private static String code(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static Optional<String> given(String text) {
    return Optional.of(text).filter(value -> !value.isEmpty());
  }
}
