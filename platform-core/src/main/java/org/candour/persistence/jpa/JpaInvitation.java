package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.admin.InvitationRow;
import org.candour.application.common.store.admin.PersonLinkRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * An invitation link, keyed by the hash of its secret. The invitation of a partnership's first user
 * has no invited person; later ones have no name, agency or post.
 */
@Entity
@Table(name = "invitation")
@IdClass(JpaInvitation.Key.class)
@NamedQuery(
    name = "invitation.first",
    query = "select r from JpaInvitation r where r.partnership = :p and r.invited = ''")
@NamedQuery(
    name = "invitation.replaceFirst",
    query =
        "update JpaInvitation r set r.secret = :secret, r.name = :name, r.agency = :agency,"
            + " r.post = :post, r.madeAt = :made, r.validUntil = :until, r.takenAt = null"
            + " where r.partnership = :p and r.invited = ''")
@NamedQuery(
    name = "invitation.link",
    query =
        "select r from JpaInvitation r where r.partnership = :p and r.secret = :secret"
            + " and r.invited <> ''")
@NamedQuery(
    name = "invitation.recordReuse",
    query =
        "update JpaInvitation r set r.triedAt = :at where r.partnership = :p"
            + " and r.secret = :secret")
@NamedQuery(
    name = "invitation.links",
    query = "select r from JpaInvitation r where r.partnership = :p and r.invited <> ''")
@NamedQuery(
    name = "invitation.reused",
    query = "select r from JpaInvitation r where r.partnership = :p and r.triedAt is not null")
@NamedQuery(
    name = "invitation.accept",
    query =
        "update JpaInvitation r set r.takenAt = :at, r.name = '' where r.partnership = :p"
            + " and r.secret = :secret and r.takenAt is null")
public class JpaInvitation {
  @Id String partnership;
  @Id byte[] secret;
  String name;
  String agency;
  String post;
  String invited;
  long place;

  @Column(name = "made_at")
  Instant madeAt;

  @Column(name = "valid_until")
  Instant validUntil;

  @Column(name = "taken_at")
  @Nullable Instant takenAt;

  @Column(name = "tried_at")
  @Nullable Instant triedAt;

  @SuppressWarnings("NullAway.Init")
  JpaInvitation() {}

  public JpaInvitation(PartnershipId partnership, InvitationRow row) {
    this.partnership = partnership.value();
    this.secret = row.secret().array();
    this.name = row.name();
    this.agency = row.agency();
    this.post = row.post();
    this.invited = "";
    this.madeAt = row.made();
    this.validUntil = row.until();
  }

  public JpaInvitation(PartnershipId partnership, PersonLinkRow row) {
    this.partnership = partnership.value();
    this.secret = row.secret().array();
    this.name = "";
    this.agency = "";
    this.post = "";
    this.invited = row.person().value();
    this.place = row.sequence();
    this.madeAt = row.made();
    this.validUntil = row.until();
  }

  public InvitationRow row() {
    return new InvitationRow(
        ByteString.of(secret),
        name,
        agency,
        post,
        madeAt,
        validUntil,
        Optional.ofNullable(takenAt));
  }

  public PersonLinkRow link() {
    return new PersonLinkRow(ByteString.of(secret), invited(), place, madeAt, validUntil);
  }

  public PersonId invited() {
    return new PersonId(invited);
  }

  /** Returns when the link was last opened after it had been used. */
  public Optional<Instant> reusedAt() {
    return Optional.ofNullable(triedAt);
  }

  static class Key extends CompositeKey {
    private static final long serialVersionUID = 1L;
    String partnership = "";
    byte[] secret = {};

    @Override
    List<Object> parts() {
      return List.of(partnership, ByteString.of(secret));
    }
  }
}
