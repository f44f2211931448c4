package org.candour.persistence.jpa;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import org.candour.application.common.store.reports.LetterheadRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** A partnership's letterhead. */
@Entity
@Table(name = "letterhead")
@NamedQuery(
    name = "letterhead.find",
    query = "select r from JpaLetterhead r where r.partnership = :p")
@NamedQuery(
    name = "letterhead.delete",
    query = "delete from JpaLetterhead r where r.partnership = :p")
public class JpaLetterhead {

  @Id String partnership;
  String address;
  String telephone;
  String email;
  ByteString logo;

  @SuppressWarnings("NullAway.Init")
  JpaLetterhead() {}

  public JpaLetterhead(PartnershipId partnership, LetterheadRow row) {
    this.partnership = partnership.value();
    this.address = row.address();
    this.telephone = row.telephone();
    this.email = row.email();
    this.logo = row.logo();
  }

  public LetterheadRow row() {
    return new LetterheadRow(address, telephone, email, logo);
  }
}
