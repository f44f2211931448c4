package org.candour.api.minutes;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.api.packs.PackBody;
import org.candour.api.packs.PackBody.PassageBody;
import org.candour.casework.minutes.MinutesPart;
import org.candour.casework.minutes.MinutesView;
import org.candour.time.When;

/**
 * Minutes as visible to the caller.
 *
 * @param version 0 if no version is available to the caller
 * @param confirmed the number of confirmed versions
 * @param sent who they were sent to for confirmation, and the result
 * @param back why they were returned for changes
 * @param leftOut the number of items hidden from the caller
 */
public record MinutesBody(
    String body,
    String bodyName,
    String meeting,
    When startsAt,
    int version,
    int confirmed,
    MinutesView.State state,
    Optional<SendingBody> sent,
    Optional<String> back,
    List<MinutesPartBody> parts,
    int leftOut,
    boolean writes,
    boolean confirms,
    List<ConfirmerBody> chairs)
    implements JsonBody {

  /** A submission of the minutes for confirmation. */
  public record SendingBody(
      long place, Instant at, String chair, Optional<Instant> confirmed, Optional<String> hash) {}

  /** A person who may be asked to confirm the minutes. */
  public record ConfirmerBody(String person, String name) {}

  /**
   * A section of the minutes.
   *
   * @param says the content taken from the journal
   * @param now the journal's current content, if it differs
   * @param text additional written text
   * @param mark the version of that text, sent as {@code seen} when overwriting it (optimistic
   *     locking)
   */
  public record MinutesPartBody(
      String part,
      String title,
      List<PassageBody> says,
      List<PassageBody> now,
      String text,
      String mark) {}

  /** The minutes awaiting action by the caller. */
  public record WaitingMinutes(List<WaitingRow> minutes) implements JsonBody {}

  public record WaitingRow(
      String body, String bodyName, String meeting, When startsAt, boolean back) {}

  static MinutesBody of(MinutesView view) {
    return new MinutesBody(
        view.body(),
        view.bodyName(),
        view.meeting(),
        view.startsAt(),
        view.version(),
        view.confirmed(),
        view.state(),
        view.sent()
            .map(
                its ->
                    new SendingBody(
                        its.place(), its.at(), its.chair(), its.confirmed(), said(its.hash()))),
        said(view.back()),
        view.parts().stream().map(MinutesBody::part).toList(),
        view.leftOut(),
        view.writes(),
        view.confirms(),
        view.chairs().stream().map(its -> new ConfirmerBody(its.id(), its.name())).toList());
  }

  private static Optional<String> said(String text) {
    return Optional.of(text).filter(its -> !its.isEmpty());
  }

  private static MinutesPartBody part(MinutesPart part) {
    return new MinutesPartBody(
        part.id(),
        part.title(),
        part.says().stream().map(PackBody::passage).toList(),
        part.now().stream().map(PackBody::passage).toList(),
        part.text(),
        part.mark());
  }

  static WaitingMinutes of(List<MinutesView.Waiting> waiting) {
    return new WaitingMinutes(
        waiting.stream()
            .map(
                its ->
                    new WaitingRow(
                        its.body(), its.bodyName(), its.meeting(), its.startsAt(), its.back()))
            .toList());
  }
}
