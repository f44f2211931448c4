package org.candour.persistence.s3;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.common.store.files.ChunkStore;
import org.candour.application.common.store.files.FileStoreUnavailableException;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.endpoints.S3EndpointProvider;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Stores encrypted file chunks in an S3-compatible bucket, keyed by partnership, file and chunk
 * number. The bucket never holds encryption keys.
 */
public final class S3ChunkStore implements ChunkStore {
  private static final Logger LOG = Logger.getLogger(S3ChunkStore.class.getName());
  private static final Duration TIME_LIMIT = Duration.ofSeconds(30);
  private static final int MAX_ATTEMPTS = 7;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int SERVER_ERROR = 500;

  /** Stands for the bucket in a listing when the host name selects it. No bucket has this name. */
  private static final String BUCKET_OF_HOST = "bucket_of_host";

  private static final Pattern CHUNK_PATH =
      Pattern.compile("([a-z][a-z0-9-]{1,39})/([0-9a-z]{26})/([0-9]{1,6})");

  private final S3Client client;
  private final String prefix;

  /** Creates the client that validated {@code candour.files.store} settings describe, if any. */
  public static Optional<S3ChunkStore> fromSettings(Function<String, Optional<String>> settings) {
    String store = "candour.files.store";
    UnaryOperator<String> required = part -> settings.apply(store + "." + part).orElseThrow();
    boolean instanceRole = settings.apply(store + ".credentials").equals(Optional.of("instance"));
    return settings
        .apply(store)
        .map(URI::create)
        .map(
            address ->
                instanceRole
                    ? withInstanceRole(address, required.apply("region"))
                    : withKeys(
                        address,
                        required.apply("region"),
                        required.apply("id"),
                        required.apply("secret")));
  }

  /** Creates a client that signs with these keys. The URL must have no trailing slash. */
  public static S3ChunkStore withKeys(URI address, String region, String id, String secret) {
    return new S3ChunkStore(address, region, keys(id, secret), TIME_LIMIT);
  }

  /** Creates a client that uses the role of its container or instance. */
  public static S3ChunkStore withInstanceRole(URI address, String region) {
    return new S3ChunkStore(
        address,
        region,
        AwsCredentialsProviderChain.of(
            ContainerCredentialsProvider.create(), InstanceProfileCredentialsProvider.create()),
        TIME_LIMIT);
  }

  static AwsCredentialsProvider keys(String id, String secret) {
    return StaticCredentialsProvider.create(AwsBasicCredentials.create(id, secret));
  }

  /** Creates a client for which the time limit covers a whole call, with its retries. */
  S3ChunkStore(URI address, String region, AwsCredentialsProvider credentials, Duration timeLimit) {
    Duration attempt = timeLimit.dividedBy(3);
    BackoffStrategy backoff =
        BackoffStrategy.exponentialDelayHalfJitter(
            timeLimit.dividedBy(150), timeLimit.dividedBy(8));
    prefix = address.getPath().replaceFirst("^/", "");
    // Everything is explicit, so that the SDK reads no profile and asks no metadata service.
    client =
        S3Client.builder()
            .endpointOverride(URI.create(address.getScheme() + "://" + address.getRawAuthority()))
            .region(Region.of(region))
            .credentialsProvider(credentials)
            .defaultsMode(DefaultsMode.STANDARD)
            .serviceConfiguration(
                s3 -> s3.pathStyleAccessEnabled(true).chunkedEncodingEnabled(false))
            // Not every compatible store knows the newer checksums.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .httpClientBuilder(
                UrlConnectionHttpClient.builder().connectionTimeout(attempt).socketTimeout(attempt))
            .overrideConfiguration(
                settings ->
                    settings
                        .defaultProfileFile(ProfileFile.aggregator().build())
                        .apiCallTimeout(timeLimit)
                        .apiCallAttemptTimeout(attempt)
                        .retryStrategy(
                            AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(MAX_ATTEMPTS)
                                .backoffStrategy(backoff)
                                .throttlingBackoffStrategy(backoff)
                                .build()))
            .build();
  }

  /**
   * A chunk's path, split for the SDK. If the host name selects the bucket, the first segment is
   * really part of the key, which gives the same request.
   */
  private record Location(String bucket, String key) {}

  private Location locate(PartnershipId partnership, String file, int number) {
    String[] parts =
        ((prefix.isEmpty() ? "" : prefix + "/") + partnership + "/" + file + "/" + number)
            .split("/", 2);
    return new Location(parts[0], parts[1]);
  }

  @Override
  public void put(PartnershipId partnership, String file, int number, ByteString chunk)
      throws IOException {
    Location at = locate(partnership, file, number);
    byte[] bytes = chunk.array();
    try {
      // A bucket with Object Lock requires a checksum.
      client.putObject(
          put -> put.bucket(at.bucket()).key(at.key()).contentMD5(Md5Utils.md5AsBase64(bytes)),
          RequestBody.fromBytes(bytes));
    } catch (SdkException e) {
      throw failure("PUT", e);
    }
  }

  @Override
  public ByteString get(PartnershipId partnership, String file, int number) throws IOException {
    try {
      return read(locate(partnership, file, number));
    } catch (SdkException e) {
      throw failure("GET", e);
    }
  }

  /** Returns a chunk, or empty if the bucket lacks it. Wrong credentials are a failure. */
  public Optional<ByteString> find(PartnershipId partnership, String file, int number)
      throws IOException {
    try {
      return Optional.of(read(locate(partnership, file, number)));
    } catch (SdkException e) {
      // Without permission to list the bucket, a missing object is reported as denied.
      if (code(e).equals("AccessDenied")
          || (status(e) == NOT_FOUND && !code(e).equals("NoSuchBucket"))) {
        return Optional.empty();
      }
      throw failure("GET", e);
    }
  }

  private ByteString read(Location at) {
    return ByteString.of(
        client.getObjectAsBytes(get -> get.bucket(at.bucket()).key(at.key())).asByteArrayUnsafe());
  }

  /** Returns whether every chunk of a file exists. */
  public boolean hasAll(PartnershipId partnership, String file, int chunks) throws IOException {
    for (int number = 0; number < chunks; number++) {
      // The answer to HEAD does not tell a missing chunk from wrong credentials, but GET's does.
      if (!has(partnership, file, number) && find(partnership, file, number).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /** A file that has chunks in the bucket. */
  public record StoredFile(PartnershipId partnership, String id) {}

  /** Lists the files with their numbers of chunks. Objects with other names are ignored. */
  public Map<StoredFile, Integer> list() throws IOException {
    try {
      if (prefix.isEmpty()) {
        return list(BUCKET_OF_HOST, "");
      }
      String[] parts = (prefix + "/").split("/", 2);
      try {
        return list(parts[0], parts[1]);
      } catch (SdkException e) {
        if (!code(e).equals("NoSuchKey")) {
          throw e;
        }
        return list(BUCKET_OF_HOST, prefix + "/"); // the first segment was taken for an object
      }
    } catch (SdkException e) {
      throw failure("LIST", e);
    }
  }

  private Map<StoredFile, Integer> list(String bucket, String keyPrefix) {
    Map<StoredFile, Integer> files = new HashMap<>();
    ListObjectsV2Request.Builder request =
        ListObjectsV2Request.builder().bucket(bucket).prefix(keyPrefix);
    if (bucket.equals(BUCKET_OF_HOST)) {
      S3EndpointProvider withoutBucket =
          parameters ->
              S3EndpointProvider.defaultProvider()
                  .resolveEndpoint(parameters.toBuilder().bucket(null).build());
      request.overrideConfiguration(settings -> settings.endpointProvider(withoutBucket));
    }
    for (S3Object object : client.listObjectsV2Paginator(request.build()).contents()) {
      Matcher path = CHUNK_PATH.matcher(object.key().substring(keyPrefix.length()));
      if (path.matches()) {
        files.merge(
            new StoredFile(new PartnershipId(path.group(1)), path.group(2)),
            Integer.parseInt(path.group(3)) + 1,
            Math::max);
      }
    }
    return files;
  }

  @Override
  public boolean has(PartnershipId partnership, String file, int number) throws IOException {
    Location at = locate(partnership, file, number);
    try {
      client.headObject(head -> head.bucket(at.bucket()).key(at.key()));
      return true;
    } catch (SdkException e) {
      // Without permission to list the bucket, a missing object is reported as forbidden.
      if (status(e) == NOT_FOUND || status(e) == FORBIDDEN) {
        return false;
      }
      throw failure("HEAD", e);
    }
  }

  @Override
  public void remove(PartnershipId partnership, String file, int number) throws IOException {
    Location at = locate(partnership, file, number);
    try {
      client.deleteObject(delete -> delete.bucket(at.bucket()).key(at.key()));
    } catch (SdkException e) {
      if (status(e) != NOT_FOUND) {
        throw failure("DELETE", e);
      }
    }
  }

  private static String code(SdkException failure) {
    return failure instanceof AwsServiceException answer
        ? String.valueOf(answer.awsErrorDetails().errorCode())
        : "";
  }

  private static int status(SdkException failure) {
    return failure instanceof AwsServiceException answer ? answer.statusCode() : 0;
  }

  /** Logs the status and code here, because the log omits the messages of other exceptions. */
  private static IOException failure(String method, SdkException cause) {
    String message =
        cause instanceof AwsServiceException answer
            ? "The S3 store responded to %s with status %d (%s)"
                .formatted(method, answer.statusCode(), answer.awsErrorDetails().errorCode())
            : "The S3 store did not respond to %s (%s)"
                .formatted(method, cause.getClass().getSimpleName());
    LOG.warning(message);
    return status(cause) == 0 || status(cause) >= SERVER_ERROR
        ? new FileStoreUnavailableException(message)
        : new IOException(message);
  }
}
