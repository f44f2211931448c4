package org.candour.persistence.s3;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import org.candour.application.store.files.ChunkStore;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * Stores encrypted file chunks in an S3-compatible bucket, keyed by partnership, file and chunk
 * number. The bucket never holds encryption keys.
 */
public final class S3ChunkStore implements ChunkStore {
  private static final int HTTP_OK = 200;
  private static final int HTTP_NOT_FOUND = 404;
  private static final int HTTP_NO_CONTENT = 204;
  private static final int HTTP_SERVER_ERROR = 500;
  private static final int MAX_ATTEMPTS = 3;

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(5))
          .build();
  private final URI address;
  private final AwsV4Signer signature;

  /** Creates a client for the bucket at this URL, which must have no trailing slash. */
  public S3ChunkStore(URI address, String region, String id, String secret) {
    this.address = address;
    this.signature = new AwsV4Signer(region, id, secret);
  }

  @Override
  public void put(PartnershipId partnership, String file, int number, ByteString chunk)
      throws IOException {
    send("PUT", partnership, file, number, chunk.array(), HTTP_OK);
  }

  @Override
  public ByteString get(PartnershipId partnership, String file, int number) throws IOException {
    return ByteString.of(send("GET", partnership, file, number, new byte[0], HTTP_OK));
  }

  @Override
  public void remove(PartnershipId partnership, String file, int number) throws IOException {
    send("DELETE", partnership, file, number, new byte[0], HTTP_NO_CONTENT);
  }

  /** Sends a request, retrying on 5xx responses. All chunk operations are idempotent. */
  private byte[] send(
      String method,
      PartnershipId partnership,
      String file,
      int number,
      byte[] body,
      int expectedStatus)
      throws IOException {
    URI at = URI.create(address + "/" + partnership + "/" + file + "/" + number);
    int status = 0;
    for (int tried = 0; tried < MAX_ATTEMPTS; tried++) {
      HttpResponse<byte[]> response = sendOnce(method, at, body);
      status = response.statusCode();
      if (status == expectedStatus
          || (expectedStatus == HTTP_NO_CONTENT
              && (status == HTTP_OK || status == HTTP_NOT_FOUND))) {
        return response.body();
      }
      if (status < HTTP_SERVER_ERROR) {
        break;
      }
    }
    throw new IOException("The S3 store responded to " + method + " with status " + status);
  }

  private HttpResponse<byte[]> sendOnce(String method, URI at, byte[] body) throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(at)
            .timeout(Duration.ofSeconds(30))
            .method(
                method,
                body.length == 0
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofByteArray(body));
    signature.of(method, at, body, Instant.now()).forEach(request::header);
    try {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
