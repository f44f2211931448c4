package org.candour.api.policy;

import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.edge.Settled;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.Stopped;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.policy.Kept;
import org.candour.casework.policy.Undoing;
import org.candour.casework.policy.VersionService;
import org.candour.casework.policy.VersionView;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.tenancy.PersonId;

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
public record VersionBody(
    int version,
    VersionView.Stands stands,
    LocalDate inForceFrom,
    Optional<String> sha256,
    List<String> writers,
    boolean approves,
    Optional<String> nobodyApproves,
    List<String> noted,
    List<Undone> undoneBy,
    List<KeptChanges> keptBy,
    Optional<KeptChanges> keeps)
    implements JsonBody {

  /** A scheduled version that lacks this version's changes, with the differences. */
  public record Undone(int version, LocalDate inForceFrom, List<ChangedSentence> changes) {
    static Undone of(Undoing its) {
      return new Undone(its.version(), its.from(), its.changes());
    }
  }

  /**
   * Changes of a withdrawn version that survive in another.
   *
   * @param version the other version of the pair
   * @param inForceFrom the date from which the changes apply despite the withdrawal
   */
  public record KeptChanges(int version, LocalDate inForceFrom, List<ChangedSentence> changes) {
    static KeptChanges of(int version, Kept its) {
      return new KeptChanges(version, its.from(), its.changes());
    }
  }

  static VersionBody of(VersionView view, VersionService versions, Who who) {
    return new VersionBody(
        view.version(),
        view.stands(),
        view.from(),
        Optional.of(view.sha256()).filter(hash -> !hash.isEmpty()),
        view.proposed().stream()
            .flatMap(its -> its.sent().writers().stream())
            .map((PersonId writer) -> view.name(writer))
            .sorted()
            .toList(),
        view.approves(),
        versions.nobodyApproves(who, view),
        view.noted(),
        versions.undoing(who, view).stream().map(Undone::of).toList(),
        versions.keep(who, view).stream().map(its -> KeptChanges.of(its.version(), its)).toList(),
        versions.keptIn(who, view).map(its -> KeptChanges.of(its.of(), its)));
  }

  /** Executes a command on a version and returns its new status or the refusal. */
  static Response answered(VersionService versions, Who who, Command.OnVersion what, Terms terms) {
    return Settled.plainly(
        versions.on(who, what, terms), Response.Status.OK, view -> of(view, versions, who));
  }

  /** Finds a version among those visible to the caller, or responds 404. */
  static VersionView found(List<VersionView> all, String version) {
    return all.stream()
        .filter(one -> Integer.toString(one.version()).equals(version))
        .findFirst()
        .orElseThrow(Stopped::notFound);
  }
}
