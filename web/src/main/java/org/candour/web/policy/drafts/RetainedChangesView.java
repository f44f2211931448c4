package org.candour.web.policy.drafts;

import java.util.List;
import org.candour.application.policy.InheritedChanges;
import org.candour.domain.time.LondonTime;

/**
 * The changes of a withdrawn version that remain in another version.
 *
 * @param of the withdrawn version
 * @param version the version that also has its changes
 */
public record RetainedChangesView(
    int of, int version, String from, List<SentenceChangeView> changes) {
  static List<RetainedChangesView> all(List<InheritedChanges> inheritedChanges) {
    return inheritedChanges.stream()
        .map(
            inherited ->
                new RetainedChangesView(
                    inherited.of(),
                    inherited.version(),
                    LondonTime.format(inherited.from()),
                    SentenceChangeView.all(inherited.changes())))
        .toList();
  }
}
