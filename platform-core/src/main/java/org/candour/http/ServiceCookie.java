package org.candour.http;

/** Every cookie that the service sets. The privacy notice lists them from here. */
public enum ServiceCookie {
  SESSION("candour"),
  CSRF("candour-form"),
  SAVED_FORMS("candour-kept"),
  REFERRAL("candour-referral"),
  /** Each sign-in attempt adds its own suffix to this name. */
  SIGN_IN_ATTEMPT("candour-door-");

  private final String plainName;

  ServiceCookie(String plainName) {
    this.plainName = plainName;
  }

  /** Returns the cookie's name at this URL, which has a prefix under HTTPS. */
  public String nameAt(PublicUrl address) {
    return address.cookieName(plainName);
  }
}
