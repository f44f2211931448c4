package org.candour.persistence.s3;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.candour.proof.ByteString;

/**
 * Signs S3 requests with AWS Signature Version 4. Paths contain only letters, digits, hyphens and
 * slashes, so they need no encoding.
 */
record AwsV4Signer(String region, String id, String secret) {
  private static final DateTimeFormatter TIMESTAMP_FORMAT =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final String SIGNED_HEADERS = "host;x-amz-content-sha256;x-amz-date";
  private static final int DATE_LENGTH = 8;

  /** Returns the authentication headers for a request. */
  Map<String, String> of(String method, URI at, byte[] body, Instant now) {
    String stamp = TIMESTAMP_FORMAT.format(now);
    String day = stamp.substring(0, DATE_LENGTH);
    String hash = ByteString.of(body).sha256().hex();
    String host = at.getPort() < 0 ? at.getHost() : at.getHost() + ":" + at.getPort();
    String canonicalRequest =
        String.join(
            "\n",
            method,
            at.getRawPath(),
            "",
            "host:" + host,
            "x-amz-content-sha256:" + hash,
            "x-amz-date:" + stamp,
            "",
            SIGNED_HEADERS,
            hash);
    String scope = day + "/" + region + "/s3/aws4_request";
    String stringToSign =
        String.join(
            "\n",
            "AWS4-HMAC-SHA256",
            stamp,
            scope,
            ByteString.utf8(canonicalRequest).sha256().hex());
    byte[] key = ("AWS4" + secret).getBytes(StandardCharsets.UTF_8);
    for (String part : new String[] {day, region, "s3", "aws4_request", stringToSign}) {
      key = hmac(key, part);
    }
    return Map.of(
        "x-amz-date",
        stamp,
        "x-amz-content-sha256",
        hash,
        "Authorization",
        "AWS4-HMAC-SHA256 Credential="
            + id
            + "/"
            + scope
            + ", SignedHeaders="
            + SIGNED_HEADERS
            + ", Signature="
            + HexFormat.of().formatHex(key));
  }

  private static byte[] hmac(byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HMAC-SHA256 is not available in this JVM", e);
    }
  }
}
