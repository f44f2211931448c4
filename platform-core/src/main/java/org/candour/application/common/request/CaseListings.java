package org.candour.application.common.request;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.projection.ListingProjector;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseListing;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ListingRepository;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.AccessProfile;
import org.candour.engine.access.AccessSnapshot;
import org.candour.engine.access.NameSnapshot;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;

/**
 * Tells a list who may see its cases, at the cost of one row for each. A case whose stored listing
 * is missing or has expired is assessed instead.
 */
public record CaseListings(RequestContext request) {
  /** The most cases that one request projects again. A background job does the rest. */
  private static final int MAX_REFRESHED = 25;

  private static final int FEW_CASES = 200;

  /**
   * A case with its current listing.
   *
   * @param projected whether the listing was stored, so that the case's other projections are
   *     current too
   */
  public record Listed(CaseRow row, CaseListing listing, boolean projected) {
    public AccessSnapshot access() {
      return listing.access();
    }
  }

  /** Returns these cases by id, without checking access. */
  public Map<String, Listed> of(Collection<String> caseIds) {
    Map<String, Listed> listed = new HashMap<>();
    List<CaseRow> missing = new ArrayList<>();
    for (ListingRepository.CaseAndListing found : request.data().cases().listings(caseIds)) {
      found
          .listing()
          .filter(listing -> !listing.hasExpired(request.now()))
          .ifPresentOrElse(
              listing -> listed.put(found.inCase().id(), new Listed(found.inCase(), listing, true)),
              () -> missing.add(found.inCase()));
    }
    List<StoredCase> cases = request.data().cases().inBatches(missing);
    for (int i = 0; i < missing.size(); i++) {
      CaseFile caseFile = cases.get(i).caseFile();
      Assessment assessment = cases.get(i).assessment(request.now());
      CaseListing listing =
          new ListingProjector(caseFile, assessment)
              .project(AccessEngine.parties(caseFile, assessment));
      listed.put(missing.get(i).id(), new Listed(missing.get(i), listing, false));
    }
    return listed;
  }

  /** Whether the caller can open a case, if only to make their declarations. */
  public boolean opens(Listed listed) {
    return listed.access().opensFor(request.accessProfile());
  }

  /** Whether the caller must make a declaration before they see a case. */
  public boolean awaitsDeclaration(Listed listed) {
    return request
        .data()
        .history()
        .on(request.today())
        .filter(
            framework ->
                listed.access().awaitsDeclaration(request.accessProfile(), framework.access()))
        .isPresent();
  }

  /**
   * Returns what the caller calls a review, or empty if only the journal can tell.
   *
   * @param owned the ids of any actions in the case that they are known to own
   */
  public Optional<String> nameOf(Listed listed, NameSnapshot review, Set<String> owned) {
    boolean mayDiffer = listed.access().blind() && !request.caller().inBusinessUnit();
    if (mayDiffer && review.called().isPresent()) {
      return Optional.empty();
    }
    return review.nameFor(
        request.accessProfile(),
        listed.access(),
        opens(listed) && !awaitsDeclaration(listed),
        owned);
  }

  /**
   * Narrows the scope of a caller who does not see every case to those of these that they can open
   * and have made their declarations in.
   */
  public AccessScope narrow(AccessScope scope, Collection<Listed> cases) {
    AccessProfile caller = request.accessProfile();
    return scope.among(
        cases.stream()
            .filter(listed -> opens(listed) && !awaitsDeclaration(listed))
            .collect(
                Collectors.toMap(
                    listed -> listed.row().id(),
                    listed ->
                        Stream.concat(
                                Stream.of(ReviewType.OF_CASE),
                                listed.access().readers().keySet().stream())
                            .filter(review -> listed.access().reads(caller, review))
                            .collect(Collectors.toSet()))));
  }

  /**
   * Narrows a scope to the cases that a query can meet. If they are few, that costs less than
   * checking the parties of each row. If they are many, it is done only to apply declarations,
   * which the parties do not show.
   *
   * @param candidates returns up to a given number of their ids
   */
  public AccessScope narrow(AccessScope scope, IntFunction<List<String>> candidates) {
    if (scope.everyCase()) {
      return scope;
    }
    int maximum =
        request.framework().access().declarations().isEmpty() ? FEW_CASES + 1 : Integer.MAX_VALUE;
    List<String> ids = candidates.apply(maximum);
    return ids.size() == maximum ? scope : narrow(scope, of(ids).values());
  }

  /** Projects again the cases that time alone has changed. Call it before reading a list. */
  public void refreshExpired() {
    new ServiceEntries(request.partnership(), request.tx(), request.data(), request.now())
        .refresh(repository().expired(request.partnership(), request.now(), MAX_REFRESHED));
  }

  private ListingRepository repository() {
    return request.repository(ListingRepository.class);
  }
}
