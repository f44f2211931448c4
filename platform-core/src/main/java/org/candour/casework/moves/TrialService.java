package org.candour.casework.moves;

import java.util.List;
import java.util.Optional;
import org.candour.casework.command.Who;
import org.candour.casework.policy.Approvers;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.store.StoredFramework;
import org.candour.casework.store.moves.Trials.TrialRow;
import org.candour.proof.Octets;
import org.candour.tenancy.PersonId;

/**
 * Dry runs of a policy against open cases, for the business unit, the scrutineer and the approvers
 * of that policy. A dry run executes in the background and changes nothing.
 */
public record TrialService(QueryRunner queries, Errands errands) {
  private static final int ALL = Integer.MAX_VALUE;
  private static final String VERSION = "version-";

  /** The number of hash characters used to distinguish users. */
  private static final int ENOUGH = 40;

  /** Returns the dry run name for a published version. */
  public static String version(int number) {
    return VERSION + number;
  }

  /** Returns the version number in a dry run name, or empty for a draft. */
  static Optional<Integer> number(String tried) {
    return tried.startsWith(VERSION)
        ? Optional.of(Integer.valueOf(tried.substring(VERSION.length())))
        : Optional.empty();
  }

  /** Returns the dry run name for a draft, which is the same for all its revisions. */
  public static String draft(String id) {
    return "draft-" + id;
  }

  /**
   * Returns the dry run name for a user's externally maintained text. Their next such run replaces
   * it.
   */
  public static String textOf(PersonId person) {
    return "text-" + Octets.utf8(person.value()).sha256().hex().substring(0, ENOUGH);
  }

  /**
   * Starts a dry run of a published version. Empty if the version does not exist or the caller
   * lacks permission.
   */
  public Optional<TrialView> begin(Who who, int version) {
    return queries
        .read(who, request -> request.tx().partnerships().frameworks(who.partnership()))
        .orElse(List.of())
        .stream()
        .filter(published -> published.version() == version)
        .findFirst()
        .map(StoredFramework::text)
        .flatMap(text -> begin(who, version(version), text));
  }

  /**
   * Starts a dry run of any framework text, replacing an earlier run of the same name.
   *
   * @param tried the name of the run, such as a draft revision; at most 60 letters, digits and
   *     hyphens
   */
  public Optional<TrialView> begin(Who who, String tried, Octets text) {
    Optional<TrialView> begun =
        queries
            .read(
                who,
                request ->
                    Optional.of(request)
                        .filter(its -> tries(its, tried))
                        .map(its -> begun(its, tried, text)))
            .flatMap(its -> its);
    begun.ifPresent(unused -> errands.begin(who.partnership()));
    return begun;
  }

  private static TrialView begun(Request request, String tried, Octets text) {
    int cases = request.tx().cases().openAfter(request.partnership(), "", ALL).size();
    TrialRow row =
        new TrialRow(
            tried,
            request.person(),
            request.now(),
            TrialRow.State.RUNNING,
            cases,
            0,
            "",
            text.sha256(),
            text,
            Found.nothing().written());
    request.tx().trials().begin(request.partnership(), row);
    return new TrialViews(request, id -> true, false).of(row);
  }

  private static boolean tries(Request request, String tried) {
    return request.caller().runs() || asked(request, tried);
  }

  /**
   * Returns whether the caller is asked to approve the version under test, which lets them see all
   * the findings.
   */
  private static boolean asked(Request request, String tried) {
    return new Approvers(request)
        .toApprove()
        .filter(number -> version(number).equals(tried))
        .isPresent();
  }

  /** Returns the status and findings of a dry run, as the user may see them. */
  public Optional<TrialView> view(Who who, String tried) {
    return queries.read(who, request -> view(request, tried)).flatMap(found -> found);
  }

  private static Optional<TrialView> view(Request request, String tried) {
    boolean asked = asked(request, tried);
    return Optional.of(request)
        .filter(its -> asked || its.caller().runs() || its.caller().scrutinises())
        .flatMap(its -> its.tx().trials().find(its.partnership(), tried))
        .map(row -> new TrialViews(request, OpeningCases.of(request), asked).of(row));
  }

  /** Stops a dry run, keeping its findings so far. Returns false if it is not running. */
  public boolean stop(Who who, String tried) {
    return queries
        .read(
            who,
            request ->
                tries(request, tried) && request.tx().trials().stop(who.partnership(), tried))
        .orElse(false);
  }
}
