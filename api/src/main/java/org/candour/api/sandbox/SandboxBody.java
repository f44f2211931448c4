package org.candour.api.sandbox;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.store.opening.GoesBy;
import org.candour.operating.sandbox.SandboxState;
import org.candour.tenancy.PersonId;

/**
 * The state of a sandbox.
 *
 * @param sandbox its ID, used in URLs like any partnership ID
 * @param now the time on its clock
 * @param plays the person the caller is impersonating
 * @param people the people available to impersonate
 */
public record SandboxBody(
    String sandbox, Instant now, TextBody goesBy, Optional<String> plays, List<PartBody> people)
    implements JsonBody {

  /** The policy text that the sandbox uses: a version or a draft. */
  public record TextBody(
      String says,
      Optional<Integer> version,
      Optional<String> draft,
      Optional<Integer> revision,
      Optional<Instant> savedAt) {

    static TextBody of(GoesBy its) {
      return new TextBody(
          SandboxState.words(its),
          Optional.of(its.version()).filter(version -> version > 0),
          Optional.of(its.draft()).filter(draft -> its.isDraft()),
          Optional.of(its.revision()).filter(revision -> its.isDraft()),
          its.saved());
    }
  }

  /** A demo person in the sandbox. */
  public record PartBody(String person, String name) {}

  static SandboxBody of(SandboxState state) {
    return new SandboxBody(
        state.sandbox().value(),
        state.now(),
        TextBody.of(state.goesBy()),
        state.plays().map(PersonId::value),
        state.people().stream()
            .map(one -> new PartBody(one.person().value(), one.name()))
            .toList());
  }
}
