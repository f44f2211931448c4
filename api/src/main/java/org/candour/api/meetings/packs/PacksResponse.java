package org.candour.api.meetings.packs;

import java.time.Instant;
import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.meetings.packs.PackListView;

/**
 * The packs of a meeting or review.
 *
 * @param fresh the number of parts added since the last pack; counted only for users who may create
 *     one
 */
public record PacksResponse(List<PackLineResponse> packs, int fresh, boolean mayMake)
    implements JsonResponse {

  /**
   * A pack in the list.
   *
   * @param number 1 for the first pack; later ones are supplements
   * @param pages the page count; 0 while the pack is being built
   */
  public record PackLineResponse(int number, Instant made, String by, int pages)
      implements JsonResponse {}

  static PacksResponse of(PackListView view) {
    return new PacksResponse(
        view.packs().stream()
            .map(pack -> new PackLineResponse(pack.number(), pack.made(), pack.by(), pack.pages()))
            .toList(),
        view.newParts(),
        view.canCreate());
  }
}
