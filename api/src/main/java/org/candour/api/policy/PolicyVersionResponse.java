package org.candour.api.policy;

import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.policy.InheritedChanges;
import org.candour.application.policy.RevertingVersion;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.domain.tenancy.PersonId;

/**
 * A policy version and its status, from submission for approval onwards.
 *
 * @param sha256 the hash of its text, which an approval must quote; absent once it has been
 *     returned
 * @param writers the names of its authors
 * @param approves whether the caller may approve it
 * @param nobodyApproves advice if no eligible approver remains; otherwise absent
 * @param noted points to note about its approver, or about the caller as a possible approver
 * @param undoneBy scheduled versions that would revert its changes
 * @param keptBy later versions based on it that also contain its changes
 * @param keeps the changes it retains from its base version, if that was withdrawn
 */
public record PolicyVersionResponse(
    int version,
    VersionView.Status stands,
    LocalDate inForceFrom,
    Optional<String> sha256,
    List<String> writers,
    boolean approves,
    Optional<String> nobodyApproves,
    List<String> noted,
    List<Undone> undoneBy,
    List<KeptChanges> keptBy,
    Optional<KeptChanges> keeps)
    implements JsonResponse {

  /** A scheduled version that lacks this version's changes, with the differences. */
  public record Undone(int version, LocalDate inForceFrom, List<ChangedSentence> changes) {
    static Undone of(RevertingVersion revertingVersion) {
      return new Undone(
          revertingVersion.version(), revertingVersion.from(), revertingVersion.changes());
    }
  }

  /**
   * Changes of a withdrawn version that survive in another.
   *
   * @param version the other version of the pair
   * @param inForceFrom the date from which the changes apply despite the withdrawal
   */
  public record KeptChanges(int version, LocalDate inForceFrom, List<ChangedSentence> changes) {
    static KeptChanges of(int version, InheritedChanges inheritedChanges) {
      return new KeptChanges(version, inheritedChanges.from(), inheritedChanges.changes());
    }
  }

  static PolicyVersionResponse of(VersionView view, VersionService versions, TenantUser user) {
    return new PolicyVersionResponse(
        view.version(),
        view.status(),
        view.from(),
        Optional.of(view.sha256()).filter(hash -> !hash.isEmpty()),
        view.proposed().stream()
            .flatMap(proposedVersion -> proposedVersion.sent().writers().stream())
            .map((PersonId writer) -> view.name(writer))
            .sorted()
            .toList(),
        view.approves(),
        versions.noApproverAdvice(user, view),
        view.noted(),
        versions.revertingVersions(user, view).stream().map(Undone::of).toList(),
        versions.survivingChanges(user, view).stream()
            .map(inheritedChanges -> KeptChanges.of(inheritedChanges.version(), inheritedChanges))
            .toList(),
        versions
            .inheritedChanges(user, view)
            .map(inheritedChanges -> KeptChanges.of(inheritedChanges.of(), inheritedChanges)));
  }

  /** Executes a command on a version and returns its new status or the refusal. */
  static Response execute(
      VersionService versions,
      TenantUser user,
      PolicyVersionCommand command,
      CommandOptions options) {
    return OutcomeResponses.okWithoutETag(
        versions.execute(user, command, options), view -> of(view, versions, user));
  }

  /** Finds a version among those visible to the caller, or responds 404. */
  static VersionView requireVersion(List<VersionView> all, String version) {
    return all.stream()
        .filter(versionView -> Integer.toString(versionView.version()).equals(version))
        .findFirst()
        .orElseThrow(ProblemException::notFound);
  }
}
