package org.candour.api.people.sandbox;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.store.admin.SandboxPolicyRef;
import org.candour.application.people.sandbox.SandboxState;
import org.candour.domain.tenancy.PersonId;

/**
 * The state of a sandbox.
 *
 * @param sandbox its ID, used in URLs like any partnership ID
 * @param now the time on its clock
 * @param plays the person the caller is impersonating
 * @param people the people available to impersonate
 */
public record SandboxResponse(
    String sandbox,
    Instant now,
    TextResponse goesBy,
    Optional<String> plays,
    List<PartResponse> people)
    implements JsonResponse {

  /** The policy text that the sandbox uses: a version or a draft. */
  public record TextResponse(
      String says,
      Optional<Integer> version,
      Optional<String> draft,
      Optional<Integer> revision,
      Optional<Instant> savedAt) {

    static TextResponse of(SandboxPolicyRef sandboxPolicyRef) {
      return new TextResponse(
          SandboxState.describe(sandboxPolicyRef),
          Optional.of(sandboxPolicyRef.version()).filter(version -> version > 0),
          Optional.of(sandboxPolicyRef.draft()).filter(draft -> sandboxPolicyRef.isDraft()),
          Optional.of(sandboxPolicyRef.revision()).filter(revision -> sandboxPolicyRef.isDraft()),
          sandboxPolicyRef.saved());
    }
  }

  /** A demo person in the sandbox. */
  public record PartResponse(String person, String name) {}

  static SandboxResponse of(SandboxState state) {
    return new SandboxResponse(
        state.sandbox().value(),
        state.now(),
        TextResponse.of(state.policySource()),
        state.plays().map(PersonId::value),
        state.people().stream()
            .map(personRow -> new PartResponse(personRow.person().value(), personRow.name()))
            .toList());
  }
}
