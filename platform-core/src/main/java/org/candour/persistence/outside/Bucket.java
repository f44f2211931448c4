package org.candour.persistence.outside;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import org.candour.casework.store.files.PieceStore;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/**
 * Stores encrypted file chunks in an S3-compatible bucket, keyed by partnership, file and chunk
 * number. The bucket never holds encryption keys.
 */
public final class Bucket implements PieceStore {
  private static final int DONE = 200;
  private static final int GONE = 404;
  private static final int NOTHING_LEFT = 204;
  private static final int SERVERS_FAULT = 500;
  private static final int TRIES = 3;

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(5))
          .build();
  private final URI address;
  private final Signature signature;

  /** Creates a client for the bucket at this URL, which must have no trailing slash. */
  public Bucket(URI address, String region, String id, String secret) {
    this.address = address;
    this.signature = new Signature(region, id, secret);
  }

  @Override
  public void put(PartnershipId p, String file, int number, Octets piece) throws IOException {
    send("PUT", p, file, number, piece.array(), DONE);
  }

  @Override
  public Octets get(PartnershipId p, String file, int number) throws IOException {
    return Octets.of(send("GET", p, file, number, new byte[0], DONE));
  }

  @Override
  public void remove(PartnershipId p, String file, int number) throws IOException {
    send("DELETE", p, file, number, new byte[0], NOTHING_LEFT);
  }

  /** Sends a request, retrying on 5xx responses. All chunk operations are idempotent. */
  private byte[] send(
      String method, PartnershipId p, String file, int number, byte[] body, int wanted)
      throws IOException {
    URI at = URI.create(address + "/" + p + "/" + file + "/" + number);
    int status = 0;
    for (int tried = 0; tried < TRIES; tried++) {
      HttpResponse<byte[]> answer = once(method, at, body);
      status = answer.statusCode();
      if (status == wanted || (wanted == NOTHING_LEFT && (status == DONE || status == GONE))) {
        return answer.body();
      }
      if (status < SERVERS_FAULT) {
        break;
      }
    }
    throw new IOException("the store for files answered " + method + " with status " + status);
  }

  private HttpResponse<byte[]> once(String method, URI at, byte[] body) throws IOException {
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
