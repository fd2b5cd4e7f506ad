---
# The test searches all logs for the word that these values share.
vault_shop_password: S3CRET-shop
vault_admin_password: 'S3CRET\ "it''s" $HOME é'
vault_other: S3CRET-other
vault_rotated: S3CRET-rotated
