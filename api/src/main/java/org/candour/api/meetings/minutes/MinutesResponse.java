package org.candour.api.meetings.minutes;

import static org.candour.api.common.json.JsonResponse.nonEmpty;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.meetings.packs.PackResponse;
import org.candour.api.meetings.packs.PackResponse.PassageResponse;
import org.candour.application.meetings.minutes.MinutesPart;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.time.EventTime;

/**
 * Minutes as visible to the caller.
 *
 * @param version 0 if no version is available to the caller
 * @param confirmed the number of confirmed versions
 * @param sent who they were sent to for confirmation, and the result
 * @param back why they were returned for changes
 * @param leftOut the number of items hidden from the caller
 */
public record MinutesResponse(
    String body,
    String bodyName,
    String meeting,
    EventTime startsAt,
    int version,
    int confirmed,
    MinutesView.State state,
    Optional<SendingResponse> sent,
    Optional<String> back,
    List<MinutesPartResponse> parts,
    int leftOut,
    boolean writes,
    boolean confirms,
    List<ConfirmerResponse> chairs)
    implements JsonResponse {

  /** A submission of the minutes for confirmation. */
  public record SendingResponse(
      long place, Instant at, String chair, Optional<Instant> confirmed, Optional<String> hash) {}

  /** A person who may be asked to confirm the minutes. */
  public record ConfirmerResponse(String person, String name, Optional<LocalDate> awayUntil) {}

  /**
   * A section of the minutes.
   *
   * @param says the content taken from the journal
   * @param now the journal's current content, if it differs
   * @param text additional written text
   * @param mark the version of that text, sent as {@code seen} when overwriting it (optimistic
   *     locking)
   */
  public record MinutesPartResponse(
      String part,
      String title,
      List<PassageResponse> says,
      List<PassageResponse> now,
      String text,
      String mark) {}

  /** The minutes awaiting action by the caller. */
  public record WaitingMinutes(List<WaitingRow> minutes) implements JsonResponse {}

  public record WaitingRow(
      String body, String bodyName, String meeting, EventTime startsAt, boolean back) {}

  static MinutesResponse of(MinutesView view) {
    return new MinutesResponse(
        view.body(),
        view.bodyName(),
        view.meeting(),
        view.startsAt(),
        view.version(),
        view.confirmed(),
        view.state(),
        view.sent()
            .map(
                sending ->
                    new SendingResponse(
                        sending.sequence(),
                        sending.at(),
                        sending.chair(),
                        sending.confirmed(),
                        nonEmpty(sending.hash()))),
        nonEmpty(view.returnReason()),
        view.parts().stream().map(MinutesResponse::part).toList(),
        view.leftOut(),
        view.canEdit(),
        view.confirms(),
        view.chairs().stream()
            .map(person -> new ConfirmerResponse(person.id(), person.name(), person.awayUntil()))
            .toList());
  }

  private static MinutesPartResponse part(MinutesPart part) {
    return new MinutesPartResponse(
        part.id(),
        part.title(),
        PlainPassages.of(part.passages()).stream().map(PackResponse::passage).toList(),
        PlainPassages.of(part.now()).stream().map(PackResponse::passage).toList(),
        part.text(),
        part.versionTag());
  }

  static WaitingMinutes of(List<MinutesView.Waiting> waiting) {
    return new WaitingMinutes(
        waiting.stream()
            .map(
                otherWaiting ->
                    new WaitingRow(
                        otherWaiting.body(),
                        otherWaiting.bodyName(),
                        otherWaiting.meeting(),
                        otherWaiting.startsAt(),
                        otherWaiting.returned()))
            .toList());
  }
}
