package org.candour.casework;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.candour.casework.request.Clocks;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Policies;
import org.candour.casework.store.CaseOpenings;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.Store;
import org.candour.criteria.WhoItIsAbout;
import org.candour.engine.Engine;
import org.candour.tenancy.PartnershipId;

/**
 * Backfills the case access projection from the journals, in small batches of one transaction each.
 */
record MissingOpenings(Store store, Policies policies, InstantSource clock) {
  private static final int AT_ONCE = 50;

  /** Builds the access rows of cases that have none, and returns the number of cases. */
  int deriveMissing(PartnershipId p) {
    int done = 0;
    List<String> before = List.of();
    for (; ; ) {
      List<String> cases =
          store.untilDone(
              tx -> {
                List<String> missing = tx.parties().casesWithout(p, AT_ONCE);
                derive(p, missing, tx);
                return missing;
              });
      if (cases.isEmpty() || cases.equals(before)) {
        return done;
      }
      done += cases.size();
      before = cases;
    }
  }

  /** Fills in the subject of cases stored without one, and returns the number of cases. */
  int nameMissing(PartnershipId p) {
    int done = 0;
    for (; ; ) {
      int named =
          store.untilDone(
              tx -> {
                Instant now = Clocks.now(clock, p, tx);
                PartnershipData data = new PartnershipData(p, tx, policies, now);
                List<CaseRow> rows = tx.cases().aboutNobodyYet(p, AT_ONCE);
                for (CaseRow row : rows) {
                  tx.cases()
                      .isAbout(
                          p,
                          row.id(),
                          WhoItIsAbout.of(data.caseFile(row, now).assessment().facts()));
                }
                return rows.size();
              });
      if (named == 0) {
        return done;
      }
      done += named;
    }
  }

  void derive(PartnershipId p, List<String> cases, Store.Tx tx) {
    Instant now = Clocks.now(clock, p, tx);
    PartnershipData data = new PartnershipData(p, tx, policies, now);
    for (String id : cases) {
      PartnershipData.Loaded file = data.caseFile(id, now);
      tx.parties()
          .replace(
              p,
              id,
              CaseOpenings.of(
                  Engine.parties(file.caseFile(), file.assessment()),
                  Engine.access(file.caseFile())));
    }
  }
}
