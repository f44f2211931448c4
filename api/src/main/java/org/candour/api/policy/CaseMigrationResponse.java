package org.candour.api.policy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.policy.casemigration.CaseMigrationView;

/**
 * The progress of migrating open cases to a framework version.
 *
 * @param by the user who started the migration; absent if none has been started
 * @param refused the number of cases that stay on their current version
 * @param staying those of the refused cases that the caller can access, with reasons
 */
public record CaseMigrationResponse(
    int version,
    Optional<String> by,
    Optional<Instant> startedAt,
    long waiting,
    long moved,
    long stopped,
    long refused,
    List<CaseMigrationView.Stays> staying)
    implements JsonResponse {

  /** Creates the response for a version to which no migration has been started. */
  static CaseMigrationResponse none(int version) {
    return new CaseMigrationResponse(
        version, Optional.empty(), Optional.empty(), 0, 0, 0, 0, List.of());
  }

  static CaseMigrationResponse of(CaseMigrationView view) {
    return new CaseMigrationResponse(
        view.version(),
        Optional.of(view.by()),
        Optional.of(view.startedAt()),
        view.waiting(),
        view.moved(),
        view.stopped(),
        view.refused(),
        view.staying());
  }
}
