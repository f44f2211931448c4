package org.candour.api.frameworks;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.moves.MoveView;

/**
 * The progress of migrating open cases to a framework version.
 *
 * @param by the user who started the migration; absent if none has been started
 * @param refused the number of cases that stay on their current version
 * @param staying those of the refused cases that the caller can access, with reasons
 */
public record MovesBody(
    int version,
    Optional<String> by,
    Optional<Instant> startedAt,
    long waiting,
    long moved,
    long stopped,
    long refused,
    List<Stays> staying)
    implements JsonBody {

  /** A case that could not be migrated. */
  public record Stays(String reference, String why) {}

  /** Creates the response for a version to which no migration has been started. */
  static MovesBody none(int version) {
    return new MovesBody(version, Optional.empty(), Optional.empty(), 0, 0, 0, 0, List.of());
  }

  static MovesBody of(MoveView view) {
    return new MovesBody(
        view.version(),
        Optional.of(view.by()),
        Optional.of(view.startedAt()),
        view.waiting(),
        view.moved(),
        view.stopped(),
        view.refused(),
        view.staying().stream().map(its -> new Stays(its.reference(), its.why())).toList());
  }
}
