package org.candour.casework.record;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BiFunction;
import org.candour.casework.cases.CaseView;
import org.candour.casework.cases.CaseViews;
import org.candour.casework.command.Who;
import org.candour.casework.request.Policies;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.Store;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.proof.Octets;

/**
 * Creates case exports and decision proofs: files that can be verified without this service. They
 * contain only what the caller may see, and each is written to the access log.
 */
@ApplicationScoped
public class Exports {
  private final QueryRunner queries;
  private final SignedHeads heads;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected Exports() {
    this.queries = null;
    this.heads = null;
  }

  /** Creates a service that signs exports with the key of the given tree heads. */
  @Inject
  public Exports(Store store, Policies policies, InstantSource clock, SignedHeads heads) {
    this.queries = new QueryRunner(store, policies, clock);
    this.heads = heads;
  }

  /** A file to download. */
  public record File(String name, Octets content) {
    /** Returns the name restricted to characters that are safe on every file system. */
    public String plainName() {
      return name.replaceAll("[^A-Za-z0-9._-]", "-");
    }
  }

  /** Exports a whole case. Empty if the case does not exist for this user. */
  public Optional<File> ofCase(Who who, String reference) {
    sealIfOpen(who, reference);
    return made(
        who,
        reference,
        ReadKind.EXPORT,
        (request, view) ->
            view.toDeclare().isEmpty()
                ? Optional.of(file(request, view, Optional.empty()))
                : Optional.empty());
  }

  /**
   * Exports the proof of the decision with the given sequence number. Empty if the case does not
   * exist for this user or the entry is not a decision they may see.
   */
  public Optional<File> ofDecision(Who who, String reference, long place) {
    sealIfOpen(who, reference);
    return made(
        who,
        reference,
        ReadKind.PROOF,
        (request, view) ->
            view.history().stream()
                .filter(e -> e.place() == place && decides(e))
                .findFirst()
                .map(decision -> file(request, view, Optional.of(decision))));
  }

  /** Builds a file from the caller's view of a case. */
  private Optional<File> made(
      Who who,
      String reference,
      ReadKind what,
      BiFunction<Request, CaseView, Optional<File>> making) {
    return queries.ofCase(
        who,
        what,
        reference,
        (request, opened) ->
            making.apply(request, new CaseViews(request).ofCase(opened, Optional.empty())));
  }

  /** Returns whether the entry is a decision that can be proved. */
  static boolean decides(Entry entry) {
    return entry.what() instanceof Happening.DecisionMade
        || entry.what() instanceof Happening.DisagreementSettled;
  }

  /**
   * Signs a new tree head if the user has access, so that the latest entries are covered by a
   * signature.
   */
  private void sealIfOpen(Who who, String reference) {
    if (queries.read(who, request -> request.open(reference).isPresent()).orElse(false)) {
      heads.seal(who.partnership());
    }
  }

  private File file(Request request, CaseView view, Optional<Entry> decision) {
    CaseExport export =
        new CaseExport(
            request.partnership(), request.tx(), request.data(), view, decision, request.now());
    String name =
        view.reference() + decision.map(d -> "-decision-" + d.place()).orElse("") + ".zip";
    return new File(name, Octets.of(export.zip(heads.key())));
  }
}
