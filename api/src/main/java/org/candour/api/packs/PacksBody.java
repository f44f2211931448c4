package org.candour.api.packs;

import java.time.Instant;
import java.util.List;
import org.candour.api.json.JsonBody;
import org.candour.casework.packs.PacksView;

/**
 * The packs of a meeting or review.
 *
 * @param fresh the number of parts added since the last pack; counted only for users who may create
 *     one
 */
public record PacksBody(List<PackLineBody> packs, int fresh, boolean mayMake) implements JsonBody {

  /**
   * A pack in the list.
   *
   * @param number 1 for the first pack; later ones are supplements
   * @param pages the page count; 0 while the pack is being built
   */
  public record PackLineBody(int number, Instant made, String by, int pages) implements JsonBody {}

  static PacksBody of(PacksView view) {
    return new PacksBody(
        view.packs().stream()
            .map(pack -> new PackLineBody(pack.number(), pack.made(), pack.by(), pack.pages()))
            .toList(),
        view.fresh(),
        view.makes());
  }
}
