package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import org.candour.application.common.store.admin.ClosingRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** The closing or reopening of a partnership. */
@Entity
@Table(name = "closing")
@IdClass(JpaClosing.Key.class)
@NamedQuery(
    name = "closing.newestFirst",
    query = "select r from JpaClosing r where r.partnership = :p order by r.number desc")
public class JpaClosing {
  @Id String partnership;
  @Id int number;
  boolean closed;

  @Column(name = "happened_at")
  Instant happenedAt;

  String person;

  @SuppressWarnings("NullAway.Init")
  JpaClosing() {}

  public JpaClosing(PartnershipId partnership, ClosingRow row) {
    this.partnership = partnership.value();
    this.number = row.number();
    this.closed = row.closed();
    this.happenedAt = row.at();
    this.person = row.by().value();
  }

  public ClosingRow row() {
    return new ClosingRow(number, closed, happenedAt, new PersonId(person));
  }

  static class Key extends CompositeKey {
    private static final long serialVersionUID = 1L;
    String partnership = "";
    int number;

    @Override
    List<Object> parts() {
      return List.of(partnership, number);
    }
  }
}
