package org.candour.api.meetings.packs;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.meetings.packs.PackDispatch;

/**
 * What sending a meeting's pack does.
 *
 * @param packs the number of packs that are finished or sent
 * @param sent when the latest was sent
 * @param omitted the number of papers added since the last pack was created
 * @param asks the ids of the questions to answer when sending
 */
public record PackDispatchResponse(
    int packs,
    Optional<Instant> sent,
    int omitted,
    List<RecipientResponse> recipients,
    List<TaskResponse> tasks,
    List<String> asks)
    implements JsonResponse {
  /**
   * A person for whom the pack is meant.
   *
   * @param emailed whether sending emails them
   */
  public record RecipientResponse(String person, String name, boolean emailed)
      implements JsonResponse {}

  /**
   * An outstanding task of sending the papers.
   *
   * @param obstacle why sending will not complete it
   */
  public record TaskResponse(
      String reference, String review, String step, Optional<String> obstacle)
      implements JsonResponse {}

  static PackDispatchResponse of(PackDispatch dispatch, boolean emailEnabled) {
    return new PackDispatchResponse(
        dispatch.status().packs(),
        dispatch.status().sent(),
        dispatch.omitted(),
        dispatch.recipients().stream()
            .map(
                to ->
                    new RecipientResponse(
                        to.person().value(), to.name(), emailEnabled && to.hasEmail()))
            .toList(),
        dispatch.tasks().stream()
            .map(
                task ->
                    new TaskResponse(task.reference(), task.review(), task.step(), task.obstacle()))
            .toList(),
        dispatch.questions().stream().map(question -> question.field().id()).toList());
  }
}
