package org.candour.application.people;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.InvitationEvent.AccountConfirmationRequested;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.people.WorkEmailAddress;

/**
 * What the identity provider says about a signed-in account, from the OIDC claims {@code name},
 * {@code email} and {@code email_verified}. It decides whether the account may accept an invitation
 * without confirmation, and grants nothing else.
 */
public record AccountProfile(Optional<String> name, Optional<String> email, Assurance assurance) {
  /** An account whose token has none of the claims. */
  public static final AccountProfile UNKNOWN =
      new AccountProfile(Optional.empty(), Optional.empty(), Assurance.UNVERIFIED);

  /** A demo user, who has no identity provider and may accept any invitation. */
  public static final AccountProfile DEMO =
      new AccountProfile(Optional.empty(), Optional.empty(), Assurance.DEMO);

  /** The longest valid email address. Longer claims are shortened. */
  private static final int MAX_LENGTH = 254;

  private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  /** How far the email address can be trusted. */
  public enum Assurance {
    VERIFIED,
    UNVERIFIED,
    DEMO
  }

  /** Reads the claims of a token that has already been validated. */
  public static AccountProfile fromClaims(Map<String, ?> claims) {
    Optional<String> email = text(claims, "email");
    // Some providers send the boolean as a string.
    boolean verified =
        email.isPresent() && "true".equals(String.valueOf(claims.get("email_verified")));
    return new AccountProfile(
        text(claims, "name"), email, verified ? Assurance.VERIFIED : Assurance.UNVERIFIED);
  }

  /**
   * Invisible characters are replaced with a visible mark, not removed: they could make one address
   * look like another to the person who confirms it.
   */
  private static Optional<String> text(Map<String, ?> claims, String claim) {
    if (!(claims.get(claim) instanceof String value) || value.isBlank()) {
      return Optional.empty();
    }
    String visible = INVISIBLE.matcher(value).replaceAll("\uFFFD");
    return Optional.of(
        visible.codePointCount(0, visible.length()) <= MAX_LENGTH
            ? visible
            : visible.substring(0, visible.offsetByCodePoints(0, MAX_LENGTH)) + "…");
  }

  /** Returns the address, if the provider has verified it and it can be emailed. */
  public Optional<String> verifiedAddress() {
    return email.filter(
        address -> assurance == Assurance.VERIFIED && WorkEmailAddress.isValid(address));
  }

  /** Whether the account counts as the invited person. An erased address matches no account. */
  boolean matches(Optional<String> invitedAddress) {
    return switch (assurance) {
      case DEMO -> true;
      case UNVERIFIED -> false;
      case VERIFIED ->
          email.isPresent()
              && invitedAddress.isPresent()
              && WorkEmailAddress.same(email.get(), invitedAddress.get());
    };
  }

  /** The journal entry by which the account asks the business unit to confirm it. */
  AccountConfirmationRequested request(PersonId invited, PersonId account) {
    Map<String, Value> answers = new HashMap<>();
    name.ifPresent(text -> answers.put(AccountConfirmationRequested.NAME, new Value.Text(text)));
    email.ifPresent(
        text -> answers.put(AccountConfirmationRequested.ADDRESS, new Value.Text(text)));
    return new AccountConfirmationRequested(
        invited, account, assurance == Assurance.VERIFIED, answers);
  }

  /** Omits the name and address, so that they cannot reach a log. */
  @Override
  public String toString() {
    return "AccountProfile[" + assurance + "]";
  }
}
