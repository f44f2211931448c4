package org.candour.web.policy.drafts;

import java.util.List;
import org.candour.casework.policy.Kept;
import org.candour.time.Civil;

/**
 * The changes of a withdrawn version that remain in another version.
 *
 * @param of the withdrawn version
 * @param version the version that also has its changes
 */
public record KeptView(int of, int version, String from, List<ChangeView> changes) {
  static List<KeptView> all(List<Kept> some) {
    return some.stream()
        .map(
            one ->
                new KeptView(
                    one.of(),
                    one.version(),
                    Civil.words(one.from()),
                    ChangeView.all(one.changes())))
        .toList();
  }
}
