package org.candour.persistence.sql;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.CaseListing;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ListingRepository;
import org.candour.application.common.store.ListingRepository.CaseAndListing;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.SqlTimestamps;

/** The JDBC repository for the listings in {@code review_case}. */
public record SqlListingRepository(Sql sql) implements ListingRepository {
  private static final String CURRENT =
      "(derived <=> " + CaseProjectionWriter.WRITTEN_WHOLE + " and listing is not null)";

  @Override
  public List<CaseAndListing> of(PartnershipId partnership, Collection<String> caseIds) {
    List<CaseAndListing> found = new ArrayList<>();
    for (List<String> batch : Sql.batches(List.copyOf(caseIds))) {
      found.addAll(
          sql.query(
              "select c.*, if("
                  + CURRENT
                  + ", c.listing, null) as current_listing"
                  + " from review_case c force index (primary) where c.partnership = ? and c.id in ("
                  + Sql.placeholders(batch)
                  + ")",
              row ->
                  new CaseAndListing(
                      SqlCaseRepository.row(row),
                      Optional.ofNullable(row.getBytes("current_listing"))
                          .map(content -> ProjectionJson.read(content, CaseListing.class))),
              List.of(partnership, batch)));
    }
    return found;
  }

  @Override
  public List<CaseRow> expired(PartnershipId partnership, Instant now, int maximum) {
    return sql.query(
        "select * from review_case force index (review_case_projected_until)"
            + " where partnership = ? and projected_until <= ? order by projected_until desc limit ?",
        SqlCaseRepository::row,
        List.of(partnership, SqlTimestamps.forComparison(now), maximum));
  }

  @Override
  public void expireAll(PartnershipId partnership, Instant now) {
    sql.update(
        "update review_case set listing = null, projected_until = ? where partnership = ?",
        SqlTimestamps.forComparison(now),
        partnership);
  }

  @Override
  public List<CaseRow> outdated(
      PartnershipId partnership, Instant now, String afterId, int maximum) {
    return sql.query(
        "select * from review_case where partnership = ? and id > ?"
            + " and (not "
            + CURRENT
            + " or projected_until <= ?) order by id limit ?",
        SqlCaseRepository::row,
        List.of(partnership, afterId, SqlTimestamps.forComparison(now), maximum));
  }
}
