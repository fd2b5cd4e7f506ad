package safekit.node.admin.web.directory;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenErrorResponse;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCScopeValue;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.claims.UserInfo;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.web.Claims;
import safekit.core.web.ExternalText;
import safekit.node.admin.web.directory.PendingLogins.Attempt;

/**
 * The authorization code flow with one provider. Messages of parsers are not passed on, because
 * they can quote tokens.
 */
final class OpenIdProvider {
    private final OpenIdSettings settings;
    private final Path authorities;
    private final OIDCProviderMetadata metadata;
    private final ClientID clientId;

    /** Downloads the provider's metadata. */
    OpenIdProvider(OpenIdSettings settings, Path authorities) throws CommandFailed {
        this.settings = settings;
        this.authorities = authorities;
        this.clientId = new ClientID(settings.clientId());
        try {
            metadata =
                    OIDCProviderMetadata.parse(
                            new ProviderClient(authorities).get(settings.metadata()));
        } catch (ParseException | IllegalArgumentException _) {
            throw ProviderClient.unusable(settings.metadata() + " is not OpenID provider metadata");
        }
        requireSecure("authorization_endpoint", metadata.getAuthorizationEndpointURI());
        requireSecure("token_endpoint", metadata.getTokenEndpointURI());
        requireSecure("jwks_uri", metadata.getJWKSetURI());
        if (metadata.getUserInfoEndpointURI() != null) {
            requireSecure("userinfo_endpoint", metadata.getUserInfoEndpointURI());
        }
    }

    private void requireSecure(String name, @Nullable URI endpoint) throws CommandFailed {
        if (endpoint == null || !settings.allows(endpoint)) {
            throw ProviderClient.unusable("its metadata has no " + name + " that uses HTTPS");
        }
    }

    OpenIdSettings settings() {
        return settings;
    }

    String loginUrl(Attempt attempt) {
        Scope scope = Scope.parse(settings.scope());
        scope.add(OIDCScopeValue.OPENID);
        return new AuthenticationRequest.Builder(
                        ResponseType.CODE, scope, clientId, URI.create(attempt.redirect()))
                .endpointURI(metadata.getAuthorizationEndpointURI())
                .state(new State(attempt.state()))
                .nonce(new Nonce(attempt.nonce()))
                .codeChallenge(new CodeVerifier(attempt.verifier()), CodeChallengeMethod.S256)
                .build()
                .toURI()
                .toASCIIString();
    }

    /** The claims of the validated ID token, completed from UserInfo if they do not suffice. */
    Map<String, Object> claims(Attempt attempt, String code, Predicate<Map<String, Object>> suffice)
            throws CommandFailed {
        var client = new ProviderClient(authorities);
        OIDCTokens tokens = redeem(client, attempt, code);
        Map<String, Object> claims = validate(client, tokens.getIDToken(), attempt);
        return suffice.test(claims) || metadata.getUserInfoEndpointURI() == null
                ? claims
                : Claims.merge(claims, userInfo(client, tokens, claims.get("sub")));
    }

    private OIDCTokens redeem(ProviderClient client, Attempt attempt, String code)
            throws CommandFailed {
        AuthorizationCodeGrant grant =
                new AuthorizationCodeGrant(
                        new AuthorizationCode(code),
                        URI.create(attempt.redirect()),
                        new CodeVerifier(attempt.verifier()));
        var request =
                new TokenRequest.Builder(metadata.getTokenEndpointURI(), authentication(), grant);
        HTTPResponse response = client.send(request.build().toHTTPRequest());
        try {
            if (response.getStatusCode() != HTTPResponse.SC_OK) {
                throw refusal(response);
            }
            OIDCTokens tokens = OIDCTokenResponse.parse(response).getOIDCTokens();
            if (tokens.getIDToken() == null) {
                throw ProviderClient.unusable("its token endpoint returned no ID token");
            }
            return tokens;
        } catch (ParseException | IllegalArgumentException _) {
            throw ProviderClient.unusable("the answer of its token endpoint is malformed");
        }
    }

    private static CommandFailed refusal(HTTPResponse response) throws ParseException {
        String error = TokenErrorResponse.parse(response).getErrorObject().getCode();
        if ("invalid_grant".equals(error)) {
            return OpenIdLogin.refused("the provider rejects the authorization code");
        }
        if ("invalid_client".equals(error)
                || "unauthorized_client".equals(error)
                || response.getStatusCode() == HTTPResponse.SC_UNAUTHORIZED) {
            return Failures.misconfigured(
                    "OIDCClientID\" or \"Define OIDCClientSecret",
                    "the OpenID provider rejects the client ID or its secret");
        }
        return ProviderClient.unusable(
                "its token endpoint answers with status %d (%s)"
                        .formatted(
                                response.getStatusCode(),
                                ExternalText.printable(error == null ? "no reason" : error)));
    }

    private ClientAuthentication authentication() {
        List<ClientAuthenticationMethod> methods = metadata.getTokenEndpointAuthMethods();
        Secret secret = new Secret(settings.clientSecret());
        return methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                ? new ClientSecretBasic(clientId, secret)
                : new ClientSecretPost(clientId, secret);
    }

    /** The keys are downloaded for each login, so a rotated or withdrawn key takes effect. */
    private Map<String, Object> validate(ProviderClient client, JWT token, Attempt attempt)
            throws CommandFailed {
        Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
        algorithms.addAll(JWSAlgorithm.Family.EC);
        try {
            JWKSet keys = JWKSet.parse(client.get(metadata.getJWKSetURI()));
            var selector =
                    new JWSVerificationKeySelector<>(algorithms, new ImmutableJWKSet<>(keys));
            var validator = new IDTokenValidator(metadata.getIssuer(), clientId, selector, null);
            return new HashMap<>(
                    validator.validate(token, new Nonce(attempt.nonce())).toJSONObject());
        } catch (java.text.ParseException _) {
            throw ProviderClient.unusable("its signing keys are malformed");
        } catch (BadJOSEException | JOSEException e) {
            throw new CommandFailed(Code.UNAUTHENTICATED, "the provider's ID token is not valid")
                    .because(ExternalText.printable(String.valueOf(e.getMessage())))
                    .advise(
                            JWSAlgorithm.Family.HMAC_SHA.contains(token.getHeader().getAlgorithm())
                                    ? "select an RSA or elliptic curve signing key at the provider"
                                    : "check this node's clock and the client's settings at the provider");
        }
    }

    private Map<String, Object> userInfo(
            ProviderClient client, OIDCTokens tokens, @Nullable Object subject)
            throws CommandFailed {
        var request =
                new UserInfoRequest(metadata.getUserInfoEndpointURI(), tokens.getAccessToken());
        HTTPResponse response = client.send(request.toHTTPRequest());
        if (response.getStatusCode() != HTTPResponse.SC_OK) {
            throw ProviderClient.unusable(
                    "its UserInfo endpoint answers with status " + response.getStatusCode());
        }
        try {
            Map<String, Object> claims = UserInfo.parse(response.getBody()).toJSONObject();
            if (!Objects.equals(subject, claims.get("sub"))) {
                throw OpenIdLogin.refused("UserInfo and the ID token describe different users");
            }
            return claims;
        } catch (ParseException _) {
            throw ProviderClient.unusable("the answer of its UserInfo endpoint is malformed");
        }
    }
}
