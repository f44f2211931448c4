package org.candour.web.policy.drafts;

import java.util.List;
import org.candour.application.policy.RevertingVersion;
import org.candour.domain.time.LondonTime;

/** A scheduled version that would revert another version's changes when it takes effect. */
public record RevertingVersionView(int version, String from, List<SentenceChangeView> changes) {
  static List<RevertingVersionView> all(List<RevertingVersion> revertingVersions) {
    return revertingVersions.stream()
        .map(
            revertingVersion ->
                new RevertingVersionView(
                    revertingVersion.version(),
                    LondonTime.format(revertingVersion.from()),
                    SentenceChangeView.all(revertingVersion.changes())))
        .toList();
  }
}
